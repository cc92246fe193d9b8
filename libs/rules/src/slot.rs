//! Represents every fact value as an interval of integers, where unknown is the widest interval.
//!
//! | kind | integer |
//! |---|---|
//! | flag | 0 or 1 |
//! | int | the number |
//! | number | thousandths |
//! | date | a [day](crate::day) packed so that order is calendar order |
//! | code | its place in the word list |
//! | set | bits: `lo` the words surely in, `hi` the words possibly in |
//! | country, text | 63 bits of a hash of the folded text |
//! | stage | the ordinal of [`Stage`](crate::Stage) |

use tongguan_facts::Kind;

use crate::day;

/// An interval of integers; for sets, a lower and an upper bound of bits.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub struct Slot {
    /// The least value it may have.
    pub lo: i64,
    /// The greatest value it may have.
    pub hi: i64,
}

/// Bounds beyond any real value, but small enough that sums cannot overflow.
const UNBOUNDED: i64 = 1 << 60;

impl Slot {
    /// A value known exactly.
    #[inline]
    pub const fn exact(value: i64) -> Self {
        Self {
            lo: value,
            hi: value,
        }
    }

    /// Whether the value is known exactly.
    #[inline]
    pub const fn is_exact(self) -> bool {
        self.lo == self.hi
    }

    /// The interval of an unknown fact of this kind.
    pub const fn unknown(kind: Kind) -> Self {
        match kind {
            Kind::Flag => Self { lo: 0, hi: 1 },
            Kind::Date => Self {
                lo: day::MIN,
                hi: day::MAX,
            },
            Kind::Set(_) => Self {
                lo: 0,
                hi: i64::MAX,
            },
            Kind::Int(..)
            | Kind::Number(..)
            | Kind::Code(_)
            | Kind::Country
            | Kind::Text
            | Kind::Stage(_) => Self {
                lo: -UNBOUNDED,
                hi: UNBOUNDED,
            },
        }
    }

    /// The smallest interval that contains both.
    #[inline]
    #[must_use]
    pub fn enclosing_interval(self, other: Self) -> Self {
        Self {
            lo: self.lo.min(other.lo),
            hi: self.hi.max(other.hi),
        }
    }
}

/// Hashes a code or free text into a slot value: FNV-1a over the text trimmed and in ASCII lower case.
///
/// The function is part of the language: it never changes, so that recorded decisions replay.
pub fn hash_text_to_id(text: &str) -> i64 {
    let mut hash: u64 = 0xcbf2_9ce4_8422_2325;
    for byte in text.trim().bytes() {
        hash ^= u64::from(byte.to_ascii_lowercase());
        hash = hash.wrapping_mul(0x0000_0100_0000_01b3);
    }
    // The result stays within the bounds of an unknown value, so that unknown remains the widest interval.
    (hash >> 4) as i64
}
