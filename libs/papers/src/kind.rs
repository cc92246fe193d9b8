//! The kinds of papers.

use std::fmt;

/// A kind of paper. Each has one template.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum Kind {
    /// The exporter's declaration on the destination's standards.
    ConformityDeclaration,
    /// The manufacturer's letter for young cars.
    AfterSalesConfirmation,
    /// A sheet to copy into the licence portal.
    LicenceApplication,
    /// The list of cars that goes with the application.
    LicenceAnnex,
    /// The offer on which the buyer pays in advance.
    ProformaInvoice,
    /// The commercial invoice.
    Invoice,
    /// The packing list.
    PackingList,
    /// The data of the export declaration.
    CustomsDeclaration,
    /// The data that a carrier needs about vehicles with fuel or a traction battery.
    DangerousGoods,
    /// The contract between the exporter and its buyer. It is written only on request.
    SalesContract,
    /// The report of an inspection body.
    InspectionReport,
}

impl Kind {
    /// The papers of a consignment, in the order in which an export needs them, and last the one that it can do without.
    pub const OF_CONSIGNMENT: [Self; 9] = [
        Self::ConformityDeclaration,
        Self::AfterSalesConfirmation,
        Self::LicenceApplication,
        Self::LicenceAnnex,
        Self::Invoice,
        Self::PackingList,
        Self::CustomsDeclaration,
        Self::DangerousGoods,
        Self::ProformaInvoice,
    ];

    /// The name in the API and in file names.
    pub const fn as_str(self) -> &'static str {
        match self {
            Self::ConformityDeclaration => "conformity-declaration",
            Self::AfterSalesConfirmation => "after-sales-confirmation",
            Self::LicenceApplication => "licence-application",
            Self::LicenceAnnex => "licence-annex",
            Self::ProformaInvoice => "proforma-invoice",
            Self::Invoice => "invoice",
            Self::PackingList => "packing-list",
            Self::CustomsDeclaration => "customs-declaration",
            Self::DangerousGoods => "dangerous-goods",
            Self::SalesContract => "sales-contract",
            Self::InspectionReport => "inspection-report",
        }
    }

    /// The exporter's paper that has this name.
    pub fn from_name(name: &str) -> Option<Self> {
        Self::OF_CONSIGNMENT
            .into_iter()
            .chain([Self::SalesContract])
            .find(|kind| kind.as_str() == name)
    }

    /// True for the exporter's own commercial papers, which it issues under a number.
    pub const fn is_issuable(self) -> bool {
        self.number_name().is_some()
    }

    /// The name of the value that holds the paper's number. A packing list has that of its invoice.
    pub const fn number_name(self) -> Option<&'static str> {
        match self {
            Self::Invoice | Self::PackingList => Some("invoice.number"),
            Self::ProformaInvoice => Some("proforma.number"),
            Self::SalesContract => Some("contract.number"),
            _ => None,
        }
    }

    /// True if no later paper of this kind may have the same number. A packing list and a sales
    /// contract only repeat a number that was given elsewhere.
    pub const fn uses_up_its_number(self) -> bool {
        matches!(self, Self::Invoice | Self::ProformaInvoice)
    }

    /// True if the paper goes to an authority, which compares it with the registration certificate.
    pub(crate) const fn is_for_authority(self) -> bool {
        matches!(
            self,
            Self::ConformityDeclaration
                | Self::AfterSalesConfirmation
                | Self::LicenceApplication
                | Self::LicenceAnnex
                | Self::CustomsDeclaration
        )
    }

    /// True for the papers on which a licence is granted.
    pub(crate) const fn is_part_of_application(self) -> bool {
        matches!(self, Self::LicenceApplication | Self::LicenceAnnex)
    }

    /// True if the paper must name exactly the cars of its licence batch. The declaration of conformity and the manufacturer's
    /// letter stay true for their cars when the batch grows.
    pub const fn covers_whole_batch(self) -> bool {
        !matches!(
            self,
            Self::ConformityDeclaration | Self::AfterSalesConfirmation | Self::InspectionReport
        )
    }
}

impl fmt::Display for Kind {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter.write_str(self.as_str())
    }
}
