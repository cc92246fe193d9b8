//! The families of emission standards. Each has a fact of its own.

/// A family of emission standards with its own order.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub enum Family {
    /// GB 18352 and GB 17691: China 1 to 6, with 6a and 6b.
    China,
    /// Euro 1 to 7 for cars and I to VII for heavy vehicles, with letters.
    Euro,
    /// Japanese regulation years: 1998, 2000, 2005, 2009, 2018.
    Japan,
    /// US federal tiers 1 to 4.
    Us,
}

impl Family {
    /// Every family.
    pub const ALL: [Self; 4] = [Self::China, Self::Euro, Self::Japan, Self::Us];

    /// The word before the dot.
    pub fn word(self) -> &'static str {
        match self {
            Self::China => "china",
            Self::Euro => "euro",
            Self::Japan => "japan",
            Self::Us => "us",
        }
    }
}
