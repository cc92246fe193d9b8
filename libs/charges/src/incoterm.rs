//! The Incoterms 2020 whose price includes the freight.

use crate::cost_sheet::Transport;

/// A term under which the seller pays the carrier.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum FreightTerm {
    /// By water, without insurance.
    Cfr,
    /// By water, with insurance.
    Cif,
    /// By any transport, without insurance.
    Cpt,
    /// By any transport, with insurance.
    Cip,
    /// Delivered at the seller's risk.
    Dap,
    /// Delivered and unloaded.
    Dpu,
    /// Delivered, with the import charges paid.
    Ddp,
}

impl FreightTerm {
    /// `None` for a term such as FOB, whose price has no freight.
    pub fn from_code(code: &str) -> Option<Self> {
        [
            Self::Cfr,
            Self::Cif,
            Self::Cpt,
            Self::Cip,
            Self::Dap,
            Self::Dpu,
            Self::Ddp,
        ]
        .into_iter()
        .find(|term| term.code() == code)
    }

    /// Its three letters.
    pub const fn code(self) -> &'static str {
        match self {
            Self::Cfr => "CFR",
            Self::Cif => "CIF",
            Self::Cpt => "CPT",
            Self::Cip => "CIP",
            Self::Dap => "DAP",
            Self::Dpu => "DPU",
            Self::Ddp => "DDP",
        }
    }

    /// True if the car travels at the buyer's risk, and the price has no insurance.
    pub const fn lacks_insurance(self) -> bool {
        matches!(self, Self::Cfr | Self::Cpt)
    }

    pub(crate) const fn for_carriage_by(transport: Transport) -> Self {
        match transport {
            Transport::Water => Self::Cfr,
            Transport::Other => Self::Cpt,
        }
    }

    pub(crate) const fn with_insurance(self) -> Self {
        match self {
            Self::Cfr => Self::Cif,
            Self::Cpt => Self::Cip,
            other => other,
        }
    }
}
