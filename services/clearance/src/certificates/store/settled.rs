//! A difference that an authority has settled stays stored on its certificate, because the
//! settlement can be reopened. Every read outside a transaction leaves it out.

use tongguan_storage::Result;
use tongguan_vocabulary::Vin;

use super::{CertificateStore, IssuedCertificate};

impl IssuedCertificate {
    /// The car's VIN, and the id under which its difference is settled. `None` if there is no
    /// difference, or if customs ends it on the certificate itself.
    fn find_entry_of_difference(&self) -> Option<(Vin, String)> {
        if self.is_live() {
            return None;
        }
        let difference = self
            .border
            .to_customs_difference(&self.car, self.case, false)?;
        let vin = self.record["vehicle"]["vin"].as_str()?.parse().ok()?;
        Some((vin, difference.id()))
    }

    /// Ends the stored difference for good if `copy`, which was read before the transaction, shows
    /// it as settled. Customs is about to compare or to clear the car again.
    pub(crate) fn adopt_settlement(&mut self, copy: &Self) {
        if self.border.ended_differences < copy.border.ended_differences {
            self.border.end_settled_difference(&mut self.car);
        }
    }
}

impl CertificateStore {
    /// Ends the settled differences in these copies. Nearly no certificate has a difference, and
    /// then nothing is read.
    pub(super) async fn apply_settlements(
        &self,
        certificates: &mut [IssuedCertificate],
    ) -> Result<()> {
        let entries = certificates
            .iter()
            .filter_map(IssuedCertificate::find_entry_of_difference);
        let vins: Vec<Vin> = entries.map(|(vin, _)| vin).collect();
        let settled = self.case_store.list_settled_entries(&vins).await?;

        for issued in certificates {
            let entry = issued.find_entry_of_difference();
            if entry.is_some_and(|(_, id)| settled.contains(&id)) {
                issued.border.end_settled_difference(&mut issued.car);
            }
        }
        Ok(())
    }
}
