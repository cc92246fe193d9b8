//! Headings that programs write, for tables that were exported from a feed or by a scraper.

use tongguan_rules::Fact;

/// The headings by field. The marks are those of `fields.rs`.
#[rustfmt::skip]
pub(crate) const FEED_HEADINGS: [(&str, &str); 15] = [
    ("key", "unique_id|idOffer"),
    ("brand", "mark_id|sMark"),
    ("model", "folder_id|sModel"),
    ("title", "Modification"),
    ("fuel", "vehicleEngine.fuelType|?sEngineType"),
    ("steering", "steeringPosition|steering_wheel_position|steering_wheel_side|?WheelType|?sWheelType|?Тип руля"),
    ("engine_cc", "vehicleEngine.engineDisplacement|vehicleEngine.engineDisplacement.value"),
    ("power_kw", "vehicleEngine.enginePower|vehicleEngine.enginePower.value|~engine_kw=kw|~engine_ps=ps|?kw=kw|?ps=ps"),
    ("gross_mass_kg", "weightTotal|weightTotal.value"),
    ("manufactured", "~YearOfMade"),
    ("first_registered", "dateVehicleFirstRegistered|~first_registration_year|~first_registration_month_year"),
    ("odometer", "mileageFromOdometer|mileageFromOdometer.value|Kilometrage=km|?Haul=km|?run=km"),
    (Fact::Body.name(), "?sFrameType"),
    (Fact::Price.name(), "~offers.price|~price.value|~price.amount|~二手车价格|~二手车价|~二手价|~二手车售价|~车辆价格|~车辆售价|~车主报价|~Current price|~Used price|~Цена автомобиля"),
    (Fact::Currency.name(), "priceCurrency|offers.priceCurrency|currency_code|currencyId|sCurrency"),
];
