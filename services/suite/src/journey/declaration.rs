//! Writes the export declaration that a broker would lodge for the cars of one licence.

use tongguan_api::clearance::v1 as clearance;
use tongguan_api::clearance::v1::declared_car::Car;
use tongguan_api::clearance::v1::export_clearance_client::ExportClearanceClient;
use tongguan_rpc::Channel;
use tonic::Status;

use crate::client::with_bearer;

/// Takes the values of the licence from the newest certificate of the first car.
pub(crate) async fn build_declaration(
    client: &mut ExportClearanceClient<Channel>,
    token: &str,
    number: &str,
    vins: &[&str],
) -> Result<clearance::ExportDeclaration, Status> {
    let request = clearance::ListCertificatesRequest {
        vin: vins.first().copied().unwrap_or_default().to_owned(),
        ..Default::default()
    };
    let found = client
        .list_certificates(with_bearer(token, request))
        .await?;
    let newest = found
        .into_inner()
        .certificates
        .into_iter()
        .find_map(|found| found.certificate);

    let request = clearance::GetDeclarationDataRequest {
        certificate_id: newest.unwrap_or_default().certificate_id,
    };
    let data = client
        .get_declaration_data(with_bearer(token, request))
        .await?
        .into_inner();

    let declare_car = |vin: &&str| clearance::DeclaredCar {
        car: Some(Car::Vin((*vin).to_owned())),
        ..Default::default()
    };
    Ok(clearance::ExportDeclaration {
        declaration_number: number.to_owned(),
        licence_number: data.licence_number,
        exporter_code: data.exporter_code,
        destination: data.destination,
        commodity_code: data.commodity_code,
        quantity: vins.len() as u32,
        cars: vins.iter().map(declare_car).collect(),
        accept_test: true,
    })
}
