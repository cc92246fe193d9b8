//! Decodes the requests that change a sale.

use tongguan_api::clearance::v1 as pb;
use tongguan_rpc::{Invalid, Violations};
use tongguan_vocabulary::{FieldFault, Vin};
use uuid::Uuid;

use super::service::CarMove;
use super::service::amendment::{AmendedCar, LicenceAmendment};
use crate::domain::licences::MAX_VEHICLES;
use crate::domain::trade::buyer::BuyerId;
use crate::trade::service::MAX_CARS;
use crate::trade::wire::requests::{check_count, decode_case_id_list};
use crate::wire::decode_uuid;

/// Decodes the cars to move, and their new contract if there is one.
pub(crate) fn decode_car_moves(
    message: &pb::BatchMoveCarsRequest,
) -> Result<(Vec<CarMove>, Option<Uuid>), Invalid> {
    let mut violations = Violations::default();
    check_count(&mut violations, "cars", message.cars.len());
    let contract = violations.optional_parse("contract_id", &message.contract_id);

    let mut moves = Vec::new();
    for (index, car) in message.cars.iter().take(MAX_CARS).enumerate() {
        let field = |name: &str| format!("cars[{index}].{name}");
        moves.push(CarMove {
            case_id: decode_uuid(&mut violations, &field("case_id"), &car.case_id),
            price: violations.optional_parse(&field("price"), &car.price),
        });
    }
    violations.finish_with(Some((moves, contract)))
}

pub(crate) fn decode_vin_correction(
    message: &pb::CorrectCarVinRequest,
) -> Result<(Uuid, Vin), Invalid> {
    let mut violations = Violations::default();
    let id = decode_uuid(&mut violations, "case_id", &message.case_id);
    let vin = violations.parse("vin", &message.vin);
    Ok((id, violations.finish_with(vin)?))
}

/// Decodes the cases of an erasure, and its buyer if it names one.
pub(crate) fn decode_erasure(
    message: &pb::BatchEraseBuyersRequest,
) -> Result<(Vec<Uuid>, Option<BuyerId>), Invalid> {
    let mut violations = Violations::default();
    let ids = decode_case_id_list(&mut violations, "case_ids", &message.case_ids);
    let buyer = violations
        .optional_parse("buyer_id", &message.buyer_id)
        .map(BuyerId);
    violations.finish_with(Some((ids, buyer)))
}

pub(crate) fn decode_amendment(
    batch_id: &str,
    cars: &[pb::AmendedCar],
    quantity: u32,
) -> Result<LicenceAmendment, Invalid> {
    let mut violations = Violations::default();
    let mut amendment = LicenceAmendment {
        batch_id: decode_uuid(&mut violations, "batch_id", batch_id),
        cars: Vec::new(),
        quantity: (quantity > 0).then_some(quantity),
    };
    violations.check(
        quantity > 0 || !cars.is_empty(),
        "cars",
        FieldFault::missing,
    );
    violations.check(cars.len() <= MAX_VEHICLES, "cars", || {
        FieldFault::too_many(MAX_VEHICLES, format!("has more than {MAX_VEHICLES} cars"))
    });

    for (index, car) in cars.iter().take(MAX_VEHICLES).enumerate() {
        let field = |name: &str| format!("cars[{index}].{name}");
        let case_id = decode_uuid(&mut violations, &field("case_id"), &car.case_id);
        violations.check(
            amendment.cars.iter().all(|other| other.case_id != case_id),
            &field("case_id"),
            || FieldFault::duplicate("names a car twice"),
        );
        amendment.cars.push(AmendedCar {
            case_id,
            buyer_name: violations.optional_text(&field("buyer_name"), &car.buyer_name, 200),
            price: violations.optional_parse(&field("price"), &car.price),
        });
    }
    violations.finish_with(Some(amendment))
}
