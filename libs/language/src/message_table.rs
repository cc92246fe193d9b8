//! The ids and variables of a catalogue, in a form that the compiler can search.

use std::cmp::Ordering;

/// The id and the variables of each English message, sorted by id.
#[derive(Clone, Copy)]
pub struct MessageTable(pub &'static [(&'static str, &'static [&'static str])]);

impl MessageTable {
    /// The id and the variables of one message.
    pub(crate) const fn find(self, id: &str) -> Option<(&'static str, &'static [&'static str])> {
        let mut start = 0;
        let mut end = self.0.len();

        // A binary search by hand, because the standard one does not run in the compiler.
        while start < end {
            let index = usize::midpoint(start, end);
            match compare(self.0[index].0, id) {
                Ordering::Equal => return Some(self.0[index]),
                Ordering::Less => start = index + 1,
                Ordering::Greater => end = index,
            }
        }

        None
    }

    /// True if the table has this message. Stops the compilation if the message has other variables than these.
    pub(crate) const fn has_message(self, id: &str, variables: &[&str]) -> bool {
        let Some((_, expected)) = self.find(id) else {
            return false;
        };
        assert!(
            have_same_elements(expected, variables),
            "the English message has other variables than these"
        );
        true
    }
}

/// Compares two texts byte by byte. Unlike `str::cmp`, this runs at compile time.
const fn compare(left: &str, right: &str) -> Ordering {
    let mut left = left.as_bytes();
    let mut right = right.as_bytes();

    loop {
        match (left, right) {
            ([], []) => return Ordering::Equal,
            ([], _) => return Ordering::Less,
            (_, []) => return Ordering::Greater,
            ([first, ..], [second, ..]) if *first < *second => return Ordering::Less,
            ([first, ..], [second, ..]) if *first > *second => return Ordering::Greater,
            ([_, left_rest @ ..], [_, right_rest @ ..]) => {
                left = left_rest;
                right = right_rest;
            }
        }
    }
}

/// True if two lists have the same names in any order. Runs at compile time.
const fn have_same_elements(expected: &[&str], actual: &[&str]) -> bool {
    expected.len() == actual.len() && is_subset(expected, actual)
}

pub(crate) const fn is_subset(mut expected: &[&str], actual: &[&str]) -> bool {
    while let [name, rest @ ..] = expected {
        if !contains(actual, name) {
            return false;
        }
        expected = rest;
    }

    true
}

const fn contains(names: &[&str], name: &str) -> bool {
    match names {
        [] => false,
        [first, rest @ ..] => compare(first, name).is_eq() || contains(rest, name),
    }
}
