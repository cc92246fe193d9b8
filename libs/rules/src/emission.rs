//! Emission stages: ordinals inside a family, never compared across families without a table.
//!
//! A stage is written `family.level`: `china.6b`, `euro.5`, `japan.2005`, `us.tier3`. A level without
//! its letter means every variant of it: `euro.6` may be 6, 6b, 6c or 6d.

use std::fmt;

use tongguan_facts::Family;

/// An emission stage such as Euro 5, as the range of ordinals that it may mean, both ends included.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Stage {
    /// The family that gives the order.
    pub family: Family,
    /// The least ordinal.
    pub lo: i64,
    /// The greatest ordinal.
    pub hi: i64,
}

/// Why a stage was refused.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
#[error("{text:?} is not an emission stage such as euro.5, china.6b, japan.2005 or us.tier3")]
pub struct StageError {
    /// What was given.
    pub text: String,
}

impl Stage {
    /// Reads `family.level`.
    pub fn parse(text: &str) -> Result<Self, StageError> {
        Self::try_parse(text).ok_or_else(|| StageError {
            text: text.to_owned(),
        })
    }

    /// Parses a stage such as `euro.6b`; `None` if the family or the level does not exist.
    fn try_parse(text: &str) -> Option<Self> {
        /// The ordinal of a stage is ten times its level, plus its variant: 1 for `a`, 2 for `b`.
        const ORDINALS_PER_LEVEL: i64 = 10;
        const MAX_DIGITS: usize = 4;

        let (family_name, level) = text.split_once('.')?;
        let family = Family::ALL
            .into_iter()
            .find(|family| family.word() == family_name)?;

        let level = if family == Family::Us {
            level.strip_prefix("tier")?
        } else {
            level
        };

        let digits = level.trim_end_matches(|character: char| character.is_ascii_lowercase());
        if digits.is_empty()
            || digits.len() > MAX_DIGITS
            || !digits.bytes().all(|b| b.is_ascii_digit())
        {
            return None;
        }
        let number: i64 = digits.parse().ok()?;
        let letters = &level[digits.len()..];

        let level_exists = match family {
            Family::Japan => (1978..=2099).contains(&number) && letters.is_empty(),
            Family::Us => (1..=4).contains(&number) && letters.is_empty(),
            Family::China => number <= 7,
            Family::Euro => number <= 8,
        };
        let (first_variant, last_variant) = match letters.as_bytes() {
            // A stage without a letter covers all its variants.
            [] => (0, ORDINALS_PER_LEVEL - 1),
            [letter] if *letter <= b'i' => {
                let variant = i64::from(letter - b'a') + 1;
                (variant, variant)
            }
            _ => return None,
        };

        level_exists.then_some(Self {
            family,
            lo: number * ORDINALS_PER_LEVEL + first_variant,
            hi: number * ORDINALS_PER_LEVEL + last_variant,
        })
    }
}

impl fmt::Display for Stage {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let tier = if self.family == Family::Us {
            "tier"
        } else {
            ""
        };
        write!(f, "{}.{tier}{}", self.family.word(), self.lo / 10)?;
        // The last digit of the ordinal is the variant: 0 for none, 1 for `a`, 2 for `b`.
        match self.lo % 10 {
            0 => Ok(()),
            letter => write!(f, "{}", char::from(b'a' + (letter - 1) as u8)),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn emission_stage_without_a_letter_covers_all_its_lettered_variants() {
        let six = Stage::parse("euro.6").unwrap();
        let six_d = Stage::parse("euro.6d").unwrap();
        assert!(six.lo < six_d.lo && six_d.hi < six.hi);
        assert!(Stage::parse("euro.5b").unwrap().hi < six.lo);
    }

    #[test]
    fn stage_round_trips_through_text() {
        for text in ["china.6b", "euro.4", "japan.2005", "us.tier3", "euro.6d"] {
            assert_eq!(Stage::parse(text).unwrap().to_string(), text);
        }
    }

    #[test]
    fn malformed_stage_is_refused() {
        for text in [
            "euro", "euro.", "euro.VI", "mars.3", "china.99", "us.3", "japan.5", "euro.6zz",
            "euro.６",
        ] {
            assert!(Stage::parse(text).is_err(), "{text}");
        }
    }
}
