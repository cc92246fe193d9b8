//! The basis of a certificate as it is stored. Most readers of a certificate never unpack it.

use tongguan_certificate::Record;
use tongguan_storage::Result;
use tongguan_storage::packed::{Dictionary, decode_packed_or_json, pack, to_json};

use super::IssuedCertificate;
use crate::domain::cases::Case;
use crate::domain::cases::current_judgement::CurrentJudgement;
use crate::domain::cases::sources::Basis;

#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) struct PackedBasis(pub(super) Vec<u8>);

impl PackedBasis {
    pub(crate) fn pack(basis: &Basis) -> Result<Self> {
        // Most of it is the names of facts, which this dictionary has.
        pack(Dictionary::Decision, to_json(basis)?.as_bytes()).map(Self)
    }
}

impl IssuedCertificate {
    /// The stored basis, or else the one that follows from the case. `None` if the case has no
    /// decision either. A demand that `current` knows to have changed is marked.
    pub(crate) fn read_basis(
        &self,
        case: &Case,
        record: &Record,
        current: Option<&CurrentJudgement>,
    ) -> Result<Option<Basis>> {
        let mut basis = match &self.basis {
            Some(PackedBasis(packed)) => {
                decode_packed_or_json("certificates.basis", Some(packed), None)?
            }
            None => Basis::derive(case, record),
        };

        let today = current
            .filter(|current| current.round == case.round && case.certificate() == Some(self.id))
            .and_then(|current| current.demands.as_deref());
        if let Some((basis, today)) = basis.as_mut().zip(today) {
            basis.demands.follow(today);
        }
        Ok(basis)
    }
}
