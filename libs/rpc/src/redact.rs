//! Hides the secrets in an address before it is printed.
//!
//! People paste passwords without encoding them, so no URL parser can tell where one ends. In doubt, more is hidden.

use std::ops::Range;

/// The text that is printed in place of a secret.
pub const REDACTED: &str = "[redacted]";

/// Detects a secret setting or parameter by its name: `signing_key` is a secret, `signing_key_file` is not.
pub fn is_secret_name(name: &str) -> bool {
    const ENDINGS: [&str; 9] = [
        "secret",
        "password",
        "passwd",
        "passphrase",
        "token",
        "signature",
        "apikey",
        "accesskey",
        "appkey",
    ];
    const WORDS: [&str; 6] = ["key", "pin", "pass", "pwd", "sig", "auth"];

    let name = name.to_ascii_lowercase();
    let last_word = name.rsplit(['_', '-', '.']).next().unwrap_or_default();
    WORDS.contains(&last_word) || ENDINGS.iter().any(|ending| name.ends_with(ending))
}

/// Hides the password or token before the `@` of an address, and the values of its secret parameters.
pub fn redact_address(address: &str) -> String {
    let mut secrets: Vec<_> = find_login_secret(address)
        .into_iter()
        .chain(find_secret_parameters(address))
        .collect();
    secrets.sort_by_key(|secret| secret.start);

    let mut redacted = String::new();
    let mut position = 0;
    for secret in secrets {
        if secret.start >= position {
            redacted.extend([&address[position..secret.start], REDACTED]);
        }
        position = position.max(secret.end);
    }
    redacted + &address[position..]
}

/// Hides the secrets of the addresses in a message, such as a library's error that quotes its URL.
pub fn redact_message(message: &str) -> String {
    let words: Vec<String> = message
        .split(' ')
        .map(|word| {
            if word.contains("://") {
                redact_address(word)
            } else {
                word.to_owned()
            }
        })
        .collect();
    words.join(" ")
}

fn find_login_secret(address: &str) -> Option<Range<usize>> {
    let (before_host, _) = address.rsplit_once('@')?;
    let (scheme, login) = match before_host.split_once(':') {
        Some((scheme, rest)) if rest.starts_with("//") => (scheme, &rest[2..]),
        _ => ("", before_host),
    };

    let secret = match login.split_once(':') {
        Some((_user, password)) => password,
        None if scheme.starts_with("postgres") || scheme == "sqlite" => return None,
        None if scheme.is_empty() && login.starts_with(['/', '.']) => return None,
        // Elsewhere, a name without a password is a token.
        None => login,
    };
    Some(before_host.len() - secret.len()..before_host.len())
}

/// A value may contain `&` or a space, so it is hidden to the end of the address. Only `sslmode` is known to be no part of it.
fn find_secret_parameters(address: &str) -> impl Iterator<Item = Range<usize>> {
    address.match_indices('=').filter_map(move |(position, _)| {
        let name = address[..position]
            .trim_end()
            .rsplit(['?', '&', ';', ',', ' '])
            .next()?;
        // A web service may give its key any name.
        let is_web_query = address.starts_with("http") && address[..position].contains('?');
        let length = address[position..].rfind("&sslmode=");
        (is_secret_name(name) || is_web_query)
            .then(|| position + 1..length.map_or(address.len(), |length| position + length))
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn password_is_hidden_whatever_it_contains() {
        for password in [
            "b", "b/c", "b?c", "b#c", "b@c", "12/c", "b c", "b:c", "b://c", "b&c=d", "密/码",
        ] {
            for address in [
                "postgres://a:{}@h:5432/d",
                "a:{}@h:4222",
                "postgres://h/d?password={}&sslmode=require",
                "https://h/keys?x=1&apiKey={}",
                "host=h password ={}",
            ] {
                let redacted = redact_address(&address.replace("{}", password));

                // An `@` in a parameter may end a login, so more is hidden before it.
                let (_, after) = address.split_once("{}").unwrap();
                assert!(
                    redacted.ends_with(&format!("{REDACTED}{after}")),
                    "{redacted}"
                );
                assert!(
                    address.starts_with(redacted.split(REDACTED).next().unwrap()),
                    "{redacted}"
                );
            }
        }
    }

    #[test]
    fn token_is_hidden_and_a_plain_address_stays() {
        for (address, shown) in [
            ("nats://to/ken@h:4222", "nats://[redacted]@h:4222"),
            ("postgres://a:b?token=c@h/d", "postgres://a:[redacted]"),
            (
                "https://h/rates?app_id=b",
                "https://h/rates?app_id=[redacted]",
            ),
            ("/srv/job@2/data", "/srv/job@2/data"),
            ("postgres://a@h/d", "postgres://a@h/d"),
            ("http://127.0.0.1:4317", "http://127.0.0.1:4317"),
        ] {
            assert_eq!(redact_address(address), shown);
        }
    }

    #[test]
    fn secret_setting_is_recognised_by_its_name() {
        for name in [
            "key",
            "signing_key",
            "client_secret",
            "token",
            "pin",
            "sslPassword",
        ] {
            assert!(is_secret_name(name), "{name}");
        }
        for name in ["monkey", "signing_key_file", "tokens", "shopping"] {
            assert!(!is_secret_name(name), "{name}");
        }
    }
}
