//! Converts the lists of 0-km cars from and to protobuf.

use tongguan_api::clearance::v1 as pb;
use tongguan_rpc::{Invalid, Violations};
use tongguan_vocabulary::FieldFault;

use super::{decode_month, decode_supervision_query};
use crate::cases::service::Page;
use crate::cases::wire::responses::encode_state;
use crate::domain::cases::zero_km::{CONFIRMATION_DAYS, JUST_PAST_DAYS, MAX_WATCHED_KM, ZERO_KM};
use crate::supervision::service::shares::{AgeBand, Share, Shares};
use crate::supervision::service::zero_km::ZeroKmRequest;
use crate::supervision::store::zero_km::{ZeroKmCar, ZeroKmCount, ZeroKmGroup};
use crate::wire::pages::page;

/// No name of a seller or maker is longer.
const MAX_NAME_CHARS: usize = 500;

pub(crate) fn decode_zero_km_cars_request(
    message: pb::ListZeroKmCarsRequest,
) -> Result<ZeroKmRequest, Invalid> {
    decode_request(message, Violations::default())
}

pub(crate) fn decode_zero_km_figures_request(
    message: pb::ListZeroKmFiguresRequest,
) -> Result<(ZeroKmRequest, ZeroKmGroup), Invalid> {
    use pb::list_zero_km_figures_request::Group;

    let mut violations = Violations::default();
    let group = match violations.optional_enumeration("group", message.group) {
        None | Some(Group::Unspecified) => ZeroKmGroup::All,
        Some(Group::Exporter) => ZeroKmGroup::Exporter,
        Some(Group::Seller) => ZeroKmGroup::Seller,
        Some(Group::Maker) => ZeroKmGroup::Maker,
    };

    let cars = pb::ListZeroKmCarsRequest {
        page_size: message.page_size,
        page_token: message.page_token,
        month: message.month,
        exporter_code: message.exporter_code,
        max_odometer_km: message.max_odometer_km,
        ..Default::default()
    };
    Ok((decode_request(cars, violations)?, group))
}

pub(crate) fn decode_zero_km_shares_request(
    message: pb::GetZeroKmSharesRequest,
) -> Result<ZeroKmRequest, Invalid> {
    decode_zero_km_cars_request(pb::ListZeroKmCarsRequest {
        month: message.month,
        from_month: message.from_month,
        exporter_code: message.exporter_code,
        seller: message.seller,
        maker: message.maker,
        max_odometer_km: message.max_odometer_km,
        ..Default::default()
    })
}

fn decode_request(
    message: pb::ListZeroKmCarsRequest,
    mut violations: Violations,
) -> Result<ZeroKmRequest, Invalid> {
    let max_km = match message.max_odometer_km {
        0 => ZERO_KM,
        km => km,
    };
    violations.check(max_km <= MAX_WATCHED_KM, "max_odometer_km", || {
        FieldFault::too_large(
            MAX_WATCHED_KM,
            format!("is {max_km}; use at most {MAX_WATCHED_KM}"),
        )
    });

    decode_month(&mut violations, "from_month", &message.from_month);
    let seller = message
        .seller
        .map(|seller| violations.optional_text("seller", &seller, MAX_NAME_CHARS));
    let maker = violations.optional_text("maker", &message.maker, MAX_NAME_CHARS);

    let list = decode_supervision_query(
        &message.month,
        &message.exporter_code,
        message.page_token,
        message.page_size,
    );
    let list = match list {
        Ok(list) => Some(list),
        Err(Invalid(others)) => {
            violations.extend(others);
            None
        }
    };

    Ok(ZeroKmRequest {
        list: violations.finish_with(list)?,
        month: message.month,
        from_month: message.from_month,
        seller,
        maker,
        max_km,
    })
}

impl From<ZeroKmCar> for pb::ZeroKmCar {
    fn from(car: ZeroKmCar) -> Self {
        use pb::zero_km_car::Age;

        let age = match car.days {
            None => Age::Unspecified,
            Some(..=CONFIRMATION_DAYS) => Age::Young,
            Some(days) if days <= JUST_PAST_DAYS => Age::JustPast,
            Some(_) => Age::Older,
        };

        Self {
            case_id: car.case_id.to_string(),
            vin: car.vin,
            state: encode_state(&car.state).into(),
            month: car.month,
            destination: car.destination,
            exporter_code: car.exporter_code,
            exporter_name: car.exporter_name.unwrap_or_default(),
            seller_code: car.seller_code,
            seller_name: car.seller_name,
            maker: car.maker,
            days: car.days.and_then(|days| days.try_into().ok()),
            age: age.into(),
            odometer_km: car.odometer_km.and_then(|km| km.try_into().ok()),
            registration_corrected: car.registration_corrected,
        }
    }
}

impl From<ZeroKmCount> for pb::ZeroKmFigure {
    fn from(figure: ZeroKmCount) -> Self {
        Self {
            month: figure.month,
            code: figure.code,
            name: figure.name.unwrap_or_default(),
            cars: figure.cars.unsigned_abs(),
            young: figure.young.unsigned_abs(),
            just_past: figure.just_past.unsigned_abs(),
            registration_corrected: figure.registration_corrected.unsigned_abs(),
            mileage_unknown: figure.mileage_unknown.unsigned_abs(),
            zero_km: figure.zero_km.unsigned_abs(),
        }
    }
}

impl From<Shares> for pb::ZeroKmShares {
    fn from(shares: Shares) -> Self {
        Self {
            total: Some(shares.total.into()),
            exits: shares
                .exits
                .into_iter()
                .map(|(month, exits)| pb::MonthlyExits {
                    month,
                    cars: exits.cars.unsigned_abs(),
                    zero_km: exits.zero_km.unsigned_abs(),
                })
                .collect(),
            months: shares.months.into_iter().map(Into::into).collect(),
            exporters: shares.exporters.into_iter().map(Into::into).collect(),
            sellers: shares.sellers.into_iter().map(Into::into).collect(),
            makers: shares.makers.into_iter().map(Into::into).collect(),
            ages: shares.ages.into_iter().map(Into::into).collect(),
        }
    }
}

impl From<Share> for pb::ZeroKmShare {
    fn from(share: Share) -> Self {
        Self {
            key: share.key,
            name: share.name,
            cars: share.cars.unsigned_abs(),
            zero_km: share.zero_km.unsigned_abs(),
            exported: share.exported.unsigned_abs(),
            exported_zero_km: share.exported_zero_km.unsigned_abs(),
            young: share.young.unsigned_abs(),
            just_past: share.just_past.unsigned_abs(),
            registration_corrected: share.registration_corrected.unsigned_abs(),
        }
    }
}

impl From<AgeBand> for pb::AgeBand {
    fn from(band: AgeBand) -> Self {
        Self {
            from_days: band.from_days as u32,
            until_days: band.until_days.map(|days| days as u32),
            cars: band.share.cars.unsigned_abs(),
            zero_km: band.share.zero_km.unsigned_abs(),
        }
    }
}

page!(ZeroKmCar => ListZeroKmCarsResponse { cars: Into::into });

page!(ZeroKmCount => ListZeroKmFiguresResponse { figures: Into::into });
