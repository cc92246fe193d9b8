//! Finds out from the name of a scan which document it is, and to which cars it belongs.

pub(super) use crate::pages::scans::INSPECTION_REPORT;
use crate::pages::scans::file_names::{VIN_LENGTH, list_numbers};
use tongguan_api::clearance::v1::Car;
use tongguan_vocabulary::UsualDocument;

/// Code of the manufacturer's after-sales confirmation.
pub(super) const LETTER: &str = "after-sales-confirmation";
pub(super) const BODY_DECLARATION: &str = "inspection-body-declaration";

/// Fewer digits in the name of a contract count its pages or copies.
const MIN_CONTRACT_DIGITS: usize = 3;
const CONTRACT_DOCUMENTS: [&str; 2] = ["sales-contract", "contract-translation"];

/// Documents of which one can cover several cars.
const SHARED_DOCUMENTS: [&str; 6] = [
    "sales-contract",
    "contract-translation",
    "exporter-declaration",
    BODY_DECLARATION,
    "commercial-invoice",
    LETTER,
];

/// The cars that a scan belongs to.
#[derive(Debug, PartialEq, Eq)]
pub(super) enum ScanOwner<'a> {
    /// The car with this case ID.
    Car(&'a str),
    /// The selected cars under the contract with this ID.
    Contract(&'a str),
    AllCars,
    /// The name has a number that fits no selected car or contract.
    Other,
    Unknown,
}

/// Guesses from a file's name which document it is, and returns the document's code. `known` has the codes and titles of
/// further documents that the cars need; these are tried before the usual keywords.
pub(super) fn guess_document_from_file_name<'a>(
    file_name: &str,
    known: &'a [(String, String)],
) -> Option<&'a str> {
    let name = normalise_name(file_name);

    let by_full_name = known
        .iter()
        .filter(|(code, _)| !UsualDocument::can_be_guessed(code))
        .find(|(code, title)| {
            name.contains(&normalise_name(code)) || name.contains(&normalise_name(title))
        });
    if let Some((code, _)) = by_full_name {
        return Some(code);
    }

    UsualDocument::guess_from_name(&name).map(|document| document.code)
}

/// Guesses from a scan's file name which cars it belongs to: by a VIN, the end of a VIN, a plate or a contract number. Without
/// any of these, it goes to the only selected car, or to all cars of one contract if the document can cover several.
pub(super) fn guess_cars_from_file_name<'a>(
    file_name: &str,
    document_code: &str,
    cars: &'a [Car],
) -> ScanOwner<'a> {
    let name = normalise_name(file_name);
    let appears_in_name =
        |identifier: &str| !identifier.is_empty() && name.contains(&normalise_name(identifier));
    if let Some(car) = cars.iter().find(|car| appears_in_name(&car.vin)) {
        return ScanOwner::Car(&car.case_id);
    }

    // The file may be named after a car that is not selected. It must not go to another car.
    let numbers = list_numbers(file_name);
    if numbers.iter().any(|number| number.len() == VIN_LENGTH) {
        return ScanOwner::Other;
    }

    let is_shared = SHARED_DOCUMENTS.contains(&document_code);
    let by_contract = (cars.iter())
        .filter(|car| is_shared && appears_in_name(&car.contract_number))
        .max_by_key(|car| car.contract_number.len());
    let named_cars: Vec<&Car> = cars
        .iter()
        .filter(|car| {
            appears_in_name(&car.plate)
                || numbers
                    .iter()
                    .any(|number| car.vin.ends_with(number.as_str()))
        })
        .collect();
    let is_one_contract = cars
        .windows(2)
        .all(|pair| pair[0].contract_id == pair[1].contract_id);

    let is_numbered_contract = CONTRACT_DOCUMENTS.contains(&document_code)
        && name.matches(char::is_numeric).count() >= MIN_CONTRACT_DIGITS;

    match (named_cars.as_slice(), by_contract, cars) {
        ([car], _, _) => ScanOwner::Car(&car.case_id),
        ([], Some(car), _) => ScanOwner::Contract(&car.contract_id),
        ([], None, _) if !numbers.is_empty() || is_numbered_contract => ScanOwner::Other,
        ([], None, [car]) => ScanOwner::Car(&car.case_id),
        ([], None, _) if is_shared && is_one_contract => ScanOwner::AllCars,
        // A body's declaration is about the body, whatever the contracts are.
        ([], None, _) if document_code == BODY_DECLARATION => ScanOwner::AllCars,
        _ => ScanOwner::Unknown,
    }
}

/// Keeps only the letters and digits of a name, in lower case.
fn normalise_name(name: &str) -> String {
    name.chars()
        .filter(|character| character.is_alphanumeric())
        .flat_map(char::to_lowercase)
        .collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    fn cars() -> [Car; 2] {
        [
            ("first", "LFV3A23C0N3100001", "新A12345"),
            ("second", "LFV3A23C2N3100002", ""),
        ]
        .map(|(case_id, vin, plate)| Car {
            case_id: case_id.to_owned(),
            vin: vin.to_owned(),
            plate: plate.to_owned(),
            contract_id: "contract".to_owned(),
            contract_number: "HT-2026-7".to_owned(),
            ..Car::default()
        })
    }

    #[test]
    fn document_kind_is_guessed_from_keywords_in_the_file_name() {
        let known = [("eaeu-emission-test".to_owned(), "排放检测报告".to_owned())];

        for (name, expected) in [
            ("大绿本 100001.jpg", Some("registration-certificate")),
            ("合同中文译本.pdf", Some("contract-translation")),
            ("检测机构声明.pdf", Some("inspection-body-declaration")),
            ("售后维修服务确认书.pdf", Some(LETTER)),
            ("排放检测报告.pdf", Some("eaeu-emission-test")),
            ("Inspection report.PDF", Some(INSPECTION_REPORT)),
            ("IMG_0042.jpg", None),
        ] {
            assert_eq!(
                guess_document_from_file_name(name, &known),
                expected,
                "{name}"
            );
        }
    }

    #[test]
    fn only_selected_car_gets_no_file_that_names_another_car_or_contract() {
        let cars = &cars()[..1];

        for (name, document, expected) in [
            (
                "300002 登记证书.pdf",
                "registration-certificate",
                ScanOwner::Other,
            ),
            ("新B54321.pdf", "", ScanOwner::Other),
            ("合同 HT-2026-8.pdf", "sales-contract", ScanOwner::Other),
            ("合同 (2).pdf", "sales-contract", ScanOwner::Car("first")),
            ("IMG_0412.jpg", "", ScanOwner::Car("first")),
        ] {
            assert_eq!(
                guess_cars_from_file_name(name, document, cars),
                expected,
                "{name}"
            );
        }
    }

    #[test]
    fn scan_is_assigned_only_to_the_cars_that_its_file_name_identifies() {
        let cars = cars();

        for (name, document, expected) in [
            (
                "lfv3a23c2n3100002_登记证书.pdf",
                "registration-certificate",
                ScanOwner::Car("second"),
            ),
            (
                "登记证书100001.pdf",
                "registration-certificate",
                ScanOwner::Car("first"),
            ),
            (
                "新A·12345 登记证书.pdf",
                "registration-certificate",
                ScanOwner::Car("first"),
            ),
            (
                "登记证书.pdf",
                "registration-certificate",
                ScanOwner::Unknown,
            ),
            ("合同.pdf", "sales-contract", ScanOwner::AllCars),
            (
                "合同 HT-2026-7.pdf",
                "sales-contract",
                ScanOwner::Contract("contract"),
            ),
            (
                "LFV3A23C4N3100003 声明.pdf",
                "exporter-declaration",
                ScanOwner::Other,
            ),
            ("100003 声明.pdf", "exporter-declaration", ScanOwner::Other),
        ] {
            assert_eq!(
                guess_cars_from_file_name(name, document, &cars),
                expected,
                "{name}"
            );
        }
    }
}
