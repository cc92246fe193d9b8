//! Rates, hashes and verifies passwords. Hashes are Argon2id: 19 MiB, two passes, one lane, the defaults of the `argon2` crate.

use std::sync::Arc;
use tongguan_rpc::run_blocking_with_permit;

use argon2::Argon2;
use argon2::password_hash::{PasswordHasher as _, PasswordVerifier as _};
use aws_lc_rs::rand;
use tokio::sync::Semaphore;
use zxcvbn::{Score, zxcvbn};

use crate::Error;
use crate::accounts::domain::normalise_password;

const SALT_BYTES: usize = 16;

/// Maximum number of hashes that are computed at once. Anybody can ask for one, and each takes memory and a core.
const MAX_PARALLEL_HASHES: usize = 2;

/// What people here type first, and zxcvbn's English lists lack: the product, Chinese favourites, and the Russian keyboard.
const LOCAL_WORDS: [&str; 10] = [
    "tongguan",
    "通关",
    "woaini",
    "1314",
    "mima",
    "一二三四五六七八九十",
    "пароль",
    "йцукенгшщзхъ",
    "фывапролджэ",
    "ячсмитьбю",
];

/// Number of characters that are rated. The time of a rating grows faster than the length.
const MAX_RATED_CHARS: usize = 40;

/// Computes hashes on threads for blocking work. Clones share the limit.
#[derive(Clone)]
pub(crate) struct Argon2Hasher {
    permits: Arc<Semaphore>,
}

impl Default for Argon2Hasher {
    fn default() -> Self {
        Self {
            permits: Arc::new(Semaphore::new(MAX_PARALLEL_HASHES)),
        }
    }
}

impl Argon2Hasher {
    /// Returns the hash as a PHC string, which names its salt and its parameters.
    pub(crate) async fn hash(&self, password: String) -> Result<String, Error> {
        let mut salt = [0; SALT_BYTES];
        rand::fill(&mut salt).map_err(|_| Error::Interrupted)?;

        let hash = self
            .run_hash(move || {
                Argon2::default()
                    .hash_password_with_salt(normalise_password(&password).as_bytes(), &salt)
                    .map(|hash| hash.to_string())
            })
            .await?;
        hash.map_err(|_| Error::Interrupted)
    }

    /// True if this is the hash of this password.
    pub(crate) async fn verify(&self, password: String, hash: String) -> Result<bool, Error> {
        self.run_hash(move || {
            list_hashed_forms(password).iter().any(|form| {
                Argon2::default()
                    .verify_password(form.as_bytes(), hash.as_str())
                    .is_ok()
            })
        })
        .await
    }

    /// Takes as long as [`Self::verify`] takes for a wrong password.
    pub(crate) async fn imitate_verification(&self, password: String) -> Result<(), Error> {
        for form in list_hashed_forms(password) {
            self.hash(form).await?;
        }
        Ok(())
    }

    /// True if fewer than 10^10 guesses would find the password, for somebody who tries these words first.
    pub(crate) async fn is_easy_to_guess(
        &self,
        password: &str,
        known_words: Vec<String>,
    ) -> Result<bool, Error> {
        let password: String = normalise_password(password)
            .chars()
            .take(MAX_RATED_CHARS)
            .collect();

        self.run_hash(move || {
            let words: Vec<&str> = known_words
                .iter()
                .map(String::as_str)
                .chain(LOCAL_WORDS)
                .collect();
            zxcvbn(&password, &words).score() < Score::Four
        })
        .await
    }

    /// Runs `work` on a thread for blocking work, as soon as fewer than [`MAX_PARALLEL_HASHES`] are running.
    async fn run_hash<T: Send + 'static>(
        &self,
        work: impl FnOnce() -> T + Send + 'static,
    ) -> Result<T, Error> {
        let permit = Arc::clone(&self.permits).acquire_owned().await;
        let permit = permit.map_err(|_| Error::Interrupted)?;

        run_blocking_with_permit(permit, work)
            .await
            .map_err(|_| Error::Interrupted)
    }
}

/// The forms in which a password can have been hashed: normalised, or as it was typed by releases up to 21ef3525.
fn list_hashed_forms(password: String) -> Vec<String> {
    let mut forms = vec![normalise_password(&password), password];
    forms.dedup();
    forms
}

#[cfg(test)]
mod tests {
    use super::*;

    const COMPOSED: &str = "мой пароль 2026";
    const DECOMPOSED: &str = "мои\u{306} пароль ２０２６";

    #[tokio::test]
    async fn password_is_accepted_in_each_of_its_unicode_forms() {
        let hasher = Argon2Hasher::default();

        for (chosen, typed, is_accepted) in [
            (COMPOSED, DECOMPOSED, true),
            (DECOMPOSED, COMPOSED, true),
            (COMPOSED, "мои пароль 2026", false),
        ] {
            let hash = hasher.hash(chosen.to_owned()).await.unwrap();

            assert_eq!(
                hasher.verify(typed.to_owned(), hash).await.unwrap(),
                is_accepted
            );
        }
    }

    #[tokio::test]
    async fn hash_of_an_earlier_release_accepts_the_password_as_it_was_typed() {
        let hash =
            Argon2::default().hash_password_with_salt(DECOMPOSED.as_bytes(), &[7; SALT_BYTES]);

        let hasher = Argon2Hasher::default();
        let is_accepted = hasher.verify(DECOMPOSED.to_owned(), hash.unwrap().to_string());

        assert!(is_accepted.await.unwrap());
    }

    #[tokio::test]
    async fn long_passwords_are_easy_to_guess_if_they_are_common_or_follow_a_pattern() {
        let hasher = Argon2Hasher::default();

        for (password, is_easy) in [
            ("123456789012345", true),
            ("１２３４５６７８９０１２３４５", true),
            ("passwordpassword", true),
            ("Password12345678!", true),
            ("qwertyuiopasdfgh", true),
            ("woaini1314520520", true),
            ("Tongguan@2026123", true),
            ("йцукенгшщзхъ123", true),
            ("密码密码密码密码密码密码密码密码", true),
            ("一二三四五六七八九十一二三四五", true),
            ("zhang.wei@acme.example", true),
            ("Zhang.Wei@acme.example1", true),
            ("a long passphrase", false),
            ("correct horse battery", false),
            ("霍尔果斯的雪比去年来得早一些呢", false),
            ("синий чайник едет в İzmir ß", false),
        ] {
            let rating =
                hasher.is_easy_to_guess(password, vec!["zhang.wei@acme.example".to_owned()]);

            assert_eq!(rating.await.unwrap(), is_easy, "{password}");
        }
    }
}
