//! A natural person who owns or owned a vehicle; stored only in the vault.

use std::collections::BTreeMap;
use std::fmt;

use serde::{Deserialize, Serialize};

/// Personal data of an owner.
#[derive(Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct Owner {
    pub(crate) name: String,
    /// Type of identity document.
    pub(crate) document_type: String,
    pub(crate) document_number: String,
    pub(crate) phone: String,
    pub(crate) address: String,
}

/// The encrypted record of one person. Each author has an entry of its own, so that nobody reads or
/// overwrites another's by naming the same identity document.
#[derive(Serialize, Deserialize)]
pub(crate) struct OwnerEntries {
    #[serde(flatten)]
    first: Owner,
    /// `None` in records of 0.7.0 and earlier.
    first_author: Option<String>,
    #[serde(default)]
    by_later_author: BTreeMap<String, Owner>,
}

impl OwnerEntries {
    pub(crate) fn new(author: &str, owner: Owner) -> Self {
        Self {
            first: owner,
            first_author: Some(author.to_owned()),
            by_later_author: BTreeMap::new(),
        }
    }

    /// Adds or replaces the entry of this author.
    pub(crate) fn with_entry(mut self, author: &str, owner: Owner) -> Self {
        if self.first_author.as_deref() == Some(author) {
            self.first = owner;
        } else {
            self.by_later_author.insert(author.to_owned(), owner);
        }
        self
    }

    /// `None` if this author has entered nothing since the person was erased.
    pub(crate) fn into_entry_of(mut self, author: Option<&str>) -> Option<Owner> {
        if self.first_author.as_deref() == author {
            return Some(self.first);
        }

        let later = author.and_then(|author| self.by_later_author.remove(author));
        // A replica of 0.7.0 rewrites a record without its authors.
        later.or(self.first_author.is_none().then_some(self.first))
    }
}

impl Owner {
    /// The texts from which the person's id in the vault is derived: type and number of the identity document. A citizen id
    /// that ends in X has two, the preferred one first, because the letter is typed as `X` or `x`. Empty without a number.
    pub(crate) fn identity_document_keys(&self) -> Vec<String> {
        let key = |number: &str| format!("{}\n{number}", self.document_type);
        let number = self.document_number.as_str();
        match digits_of_citizen_id_ending_in_x(number) {
            Some(digits) => vec![key(&format!("{digits}X")), key(&format!("{digits}x"))],
            None if number.is_empty() => Vec::new(),
            None => vec![key(number)],
        }
    }
}

/// The 17 digits of a citizen id (GB 11643) whose check character is X; `None` for any other number.
fn digits_of_citizen_id_ending_in_x(number: &str) -> Option<&str> {
    const DIGIT_COUNT: usize = 17;

    let digits = number.strip_suffix(['X', 'x'])?;
    let is_citizen_id =
        digits.len() == DIGIT_COUNT && digits.bytes().all(|digit| digit.is_ascii_digit());
    is_citizen_id.then_some(digits)
}

impl fmt::Debug for Owner {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        // Debug output ends in logs, so it must not contain personal data.
        f.write_str("Owner(sealed)")
    }
}

#[cfg(test)]
mod tests {
    use super::Owner;

    #[test]
    fn debug_output_hides_personal_data() {
        let owner = Owner {
            name: "张三".into(),
            document_number: "11010519491231002X".into(),
            ..Owner::default()
        };
        assert_eq!(format!("{owner:?}"), "Owner(sealed)");
    }

    #[test]
    fn citizen_id_ending_in_x_has_a_key_for_each_letter_case() {
        let document_keys = |number: &str| {
            let owner = Owner {
                document_type: "ID".into(),
                document_number: number.into(),
                ..Owner::default()
            };
            owner.identity_document_keys()
        };
        let both = ["ID\n11010519491231002X", "ID\n11010519491231002x"];
        assert_eq!(document_keys("11010519491231002X"), both);
        assert_eq!(document_keys("11010519491231002x"), both);
        for other in ["110105194912310021", "e1234567x", "1101051949123100x"] {
            assert_eq!(document_keys(other), [format!("ID\n{other}")]);
        }
        assert!(document_keys("").is_empty());
    }
}
