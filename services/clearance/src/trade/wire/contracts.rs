//! Converts companies and contracts from and to protobuf.

use time::OffsetDateTime;
use tongguan_api::clearance::v1 as pb;
use tongguan_facts::words::INCOTERM;
use tongguan_rpc::{Invalid, Violations, wire};
use tongguan_vocabulary::FieldFault;
use uuid::Uuid;

use super::clauses::{decode_clauses, encode_clauses};
use super::{decode_choice, decode_facts};
use crate::cases::service::Page;
use crate::cases::wire::compliance::{CREDIT_STATE_PREFIX, MAX_APPRAISERS};
use crate::cases::wire::enums::{decode_exporter_kind, encode_exporter_kind};
use crate::domain::cases::{ExporterKind, Trip, checks};
use crate::domain::trade::buyer::is_same_spelling;
use crate::domain::trade::clauses::Clauses;
use crate::domain::trade::number_series::NumberSeries;
use crate::domain::trade::{Buyer, Company, Contract};
use crate::domain::trade::{Price, Stage};
use crate::trade::service::contracts::{
    CompanyUpdate, CompanyView, ContractUpdate, ContractView, NewContract,
};
use crate::trade::service::totals::ContractTotals;
use crate::trade::wire::enums::encode_stage;
use crate::wire::{decode_request_id, decode_uuid, encode_day, text_or_empty};

const PAYMENTS: [&str; 4] = ["letter_of_credit", "collection", "remittance", "other"];
const TRANSPORT_MODES: [&str; 4] = ["sea", "rail", "road", "air"];

pub(crate) fn decode_company(message: Option<pb::Company>) -> Result<CompanyUpdate, Invalid> {
    let mut violations = Violations::default();
    let company = violations
        .required("company", message)
        .map(|company| CompanyUpdate {
            company: decode_company_fields(&mut violations, &company),
            clauses: company
                .clauses
                .map(|clauses| decode_clauses(&mut violations, "company.clauses", &clauses)),
        });
    violations.finish_with(company)
}

fn decode_company_fields(violations: &mut Violations, message: &pb::Company) -> Company {
    let kind = violations
        .optional_enumeration("company.kind", message.kind)
        .and_then(decode_exporter_kind);
    let credit_state = violations
        .optional_enumeration::<pb::CreditState>("company.credit_state", message.credit_state)
        .map(|state| wire::enum_name(state.as_str_name(), CREDIT_STATE_PREFIX).to_lowercase());
    violations.check(
        message.appraisers <= Some(MAX_APPRAISERS),
        "company.appraisers",
        || FieldFault::too_large(MAX_APPRAISERS, format!("is more than {MAX_APPRAISERS}")),
    );

    Company {
        code: violations.credit_code("company.code", &message.code),
        name: violations.text("company.name", &message.name, 200),
        kind: kind.unwrap_or(ExporterKind::Trading),
        filing_valid_until: violations
            .optional_day("company.filing_valid_until", message.filing_valid_until),
        credit_state: credit_state.unwrap_or_default(),
        unrectified_violations: message.unrectified_violations,
        appraisers: message.appraisers,
        name_en: violations.optional_text("company.name_en", &message.name_en, 200),
        address: violations.optional_text("company.address", &message.address, 300),
        address_en: violations.optional_text("company.address_en", &message.address_en, 300),
        phone: violations.optional_text("company.phone", &message.phone, 40),
        commerce_authority: violations.optional_text(
            "company.commerce_authority",
            &message.commerce_authority,
            200,
        ),
        bank_details: violations.optional_text("company.bank_details", &message.bank_details, 500),
        proforma_series: violations
            .optional_parse("company.proforma_series", &message.proforma_series),
        invoice_series: violations
            .optional_parse("company.invoice_series", &message.invoice_series),
    }
}

impl From<CompanyView> for pb::Company {
    fn from(view: CompanyView) -> Self {
        let company = view.company;
        let etag = company.etag(view.clauses.as_ref());
        let (unconfirmed_invoice_number, unconfirmed_proforma_number) = view
            .unconfirmed_numbers
            .map_or_default(|next| (next.invoice, next.proforma));
        let credit_name = format!(
            "{CREDIT_STATE_PREFIX}{}",
            company.credit_state.to_uppercase()
        );
        let credit_state = pb::CreditState::from_str_name(&credit_name).unwrap_or_default();

        Self {
            etag,
            clauses: view.clauses.map(encode_clauses),
            code: company.code,
            name: company.name,
            kind: encode_exporter_kind(company.kind).into(),
            filing_valid_until: encode_day(company.filing_valid_until),
            credit_state: credit_state.into(),
            unrectified_violations: company.unrectified_violations,
            appraisers: company.appraisers,
            name_en: company.name_en,
            address: company.address,
            address_en: company.address_en,
            phone: company.phone,
            commerce_authority: company.commerce_authority,
            bank_details: company.bank_details,
            invoice_series: encode_series(company.invoice_series.as_ref()),
            proforma_series: encode_series(company.proforma_series.as_ref()),
            reports_own_steps: view.reports_own_steps,
            unconfirmed_invoice_number,
            unconfirmed_proforma_number,
        }
    }
}

fn encode_series(series: Option<&NumberSeries>) -> String {
    series.map_or("", NumberSeries::as_str).to_owned()
}

/// Returns the idempotency key and the terms.
pub(crate) fn decode_create_contract(
    message: pb::CreateContractRequest,
) -> Result<(String, NewContract), Invalid> {
    let mut violations = Violations::default();
    let request_id = decode_request_id(&mut violations, message.request_id);
    let clauses = decode_own_clauses(&mut violations, message.contract.as_ref());
    let contract = violations
        .required("contract", message.contract)
        .and_then(|contract| decode_contract_terms(&mut violations, contract))
        .map(|terms| NewContract { terms, clauses });
    Ok((request_id, violations.finish_with(contract)?))
}

/// Completes an update without a mask, whose stated fields are `merged` with the stored ones. Facts
/// change one by one, and a null removes one. Another buyer takes nothing over from the stored one.
pub(crate) fn complete_unmasked_update(
    merged: &mut pb::Contract,
    stored: &pb::Contract,
    request: &pb::UpdateContractRequest,
) -> Result<(), Invalid> {
    if let Some(facts) = &mut merged.facts {
        for (name, value) in stored.facts.iter().flat_map(|facts| facts.fields.clone()) {
            facts.fields.entry(name).or_insert(value);
        }
        facts.fields.retain(|_, value| {
            !matches!(value.kind, Some(pbjson_types::value::Kind::NullValue(_)))
        });
    }

    let stated_buyer = request
        .contract
        .as_ref()
        .and_then(|contract| contract.buyer.as_ref());
    let (Some(stated), Some(stored)) = (stated_buyer, &stored.buyer) else {
        return Ok(());
    };
    let has_other_name = !stated.name.is_empty() && !is_same_spelling(&stated.name, &stored.name);
    let is_whole = [
        (&stated.address, &stored.address),
        (&stated.country, &stored.country),
        (&stated.kind, &stored.kind),
        (&stated.purpose, &stored.purpose),
    ]
    .iter()
    .all(|(stated, stored)| !stated.is_empty() || stored.is_empty());

    // A corrected name must keep the address, and a new buyer must not get it.
    let mut violations = Violations::default();
    violations.check(request.same_buyer.is_some() || !has_other_name || is_whole, "same_buyer", || {
        FieldFault::required("is required with another name and only some fields of the buyer: true keeps the others, false clears them")
    });
    violations.finish()?;

    if request.same_buyer == Some(false) && !stated.name.is_empty() {
        merged.buyer = Some(stated.clone());
    }
    Ok(())
}

pub(crate) fn decode_update_contract(
    message: pb::UpdateContractRequest,
) -> Result<ContractUpdate, Invalid> {
    let mut violations = Violations::default();
    let id = decode_uuid(&mut violations, "contract_id", &message.contract_id);
    let stated = violations.required("contract", message.contract);
    let etag = text_or_empty(stated.as_ref().map(|contract| &contract.etag));
    let clauses = decode_own_clauses(&mut violations, stated.as_ref());

    let contract = stated.and_then(|contract| decode_contract_terms(&mut violations, contract));
    let contract = violations.finish_with(contract)?;
    Ok(ContractUpdate {
        terms: Contract { id, ..contract },
        clauses,
        etag,
        is_same_buyer: message.same_buyer,
        corrects_departed_cars: message.correct_departed_cars,
    })
}

fn decode_own_clauses(
    violations: &mut Violations,
    contract: Option<&pb::Contract>,
) -> Option<Clauses> {
    let clauses = contract?.clauses.as_ref()?;
    Some(decode_clauses(violations, "contract.clauses", clauses))
}

/// Decodes the terms. The service sets id, exporter, version and time.
fn decode_contract_terms(violations: &mut Violations, message: pb::Contract) -> Option<Contract> {
    let date = violations.day("contract.date", message.date);
    let destination = violations.parse("contract.destination", &message.destination);
    let departure = violations.optional_day("contract.departure", message.departure);
    let arrival = violations.optional_day("contract.arrival", message.arrival);
    let trip = Trip {
        departure: departure.map(Into::into),
        arrival: arrival.map(Into::into),
        ..Trip::default()
    };
    for problem in checks::find_impossible_dates(&trip) {
        violations.add(
            "contract.arrival",
            FieldFault::dates_out_of_order(problem.en),
        );
    }

    let currency = violations.text("contract.currency", &message.currency, 40);
    let is_currency = currency.len() == 3 && currency.bytes().all(|byte| byte.is_ascii_uppercase());
    violations.check(
        currency.is_empty() || is_currency,
        "contract.currency",
        || {
            FieldFault::wrong_format(
                "USD",
                format!(
                    "takes three capital letters, such as USD; {currency:?} is not a known value"
                ),
            )
        },
    );

    let mut inspection_body = message.inspection_body;
    if !inspection_body.is_empty() {
        inspection_body = violations.credit_code("contract.inspection_body", &inspection_body);
    }

    Some(Contract {
        id: Uuid::nil(),
        exporter: String::new(),
        number: violations.text("contract.number", &message.number, 64),
        buyer: decode_buyer(violations, &message.buyer.unwrap_or_default()),
        currency,
        incoterm: decode_choice(violations, "contract.incoterm", &message.incoterm, INCOTERM),
        incoterm_place: violations.optional_text(
            "contract.incoterm_place",
            &message.incoterm_place,
            100,
        ),
        payment: decode_choice(violations, "contract.payment", &message.payment, &PAYMENTS),
        transport_mode: decode_choice(
            violations,
            "contract.transport_mode",
            &message.transport_mode,
            &TRANSPORT_MODES,
        ),
        customs_office: violations.optional_text(
            "contract.customs_office",
            &message.customs_office,
            35,
        ),
        port_of_loading: violations.optional_text(
            "contract.port_of_loading",
            &message.port_of_loading,
            100,
        ),
        port_of_discharge: violations.optional_text(
            "contract.port_of_discharge",
            &message.port_of_discharge,
            100,
        ),
        trade_mode: violations.optional_text("contract.trade_mode", &message.trade_mode, 40),
        departure,
        arrival,
        after_sales_terms: message.after_sales_terms,
        language: violations.optional_text("contract.language", &message.language, 35),
        facts: decode_facts(violations, "contract.facts", message.facts),
        inspection_body,
        version: 0,
        created_at: OffsetDateTime::UNIX_EPOCH,
        // Last, so that every other field is checked even if these are wrong.
        date: date?,
        destination: destination?,
    })
}

fn decode_buyer(violations: &mut Violations, message: &pb::Buyer) -> Buyer {
    Buyer {
        kept_id: None,
        name: violations.text("contract.buyer.name", &message.name, 200),
        address: violations.optional_text("contract.buyer.address", &message.address, 300),
        country: violations.optional_parse("contract.buyer.country", &message.country),
        kind: violations.optional_text("contract.buyer.kind", &message.kind, 40),
        purpose: violations.optional_text("contract.buyer.purpose", &message.purpose, 40),
        tax_number: message
            .tax_number
            .as_ref()
            .map(|number| violations.optional_text("contract.buyer.tax_number", number, 40)),
    }
}

impl From<ContractView> for pb::Contract {
    fn from(view: ContractView) -> Self {
        let contract = view.contract;
        let stated_facts = contract.facts.iter().filter(|(_, value)| !value.is_null());

        Self {
            facts: Some(wire::object(stated_facts)),
            contract_id: contract.id.to_string(),
            exporter_code: contract.exporter,
            number: contract.number,
            date: encode_day(Some(contract.date)),
            buyer: Some(pb::Buyer {
                buyer_id: text_or_empty(contract.buyer.id()),
                name: contract.buyer.name,
                address: contract.buyer.address,
                country: text_or_empty(contract.buyer.country),
                kind: contract.buyer.kind,
                purpose: contract.buyer.purpose,
                tax_number: contract.buyer.tax_number,
            }),
            warnings: Vec::new(),
            clauses: view.clauses.map(encode_clauses),
            destination: contract.destination.to_string(),
            currency: contract.currency,
            incoterm: contract.incoterm,
            incoterm_place: contract.incoterm_place,
            payment: contract.payment,
            transport_mode: contract.transport_mode,
            customs_office: contract.customs_office,
            port_of_loading: contract.port_of_loading,
            port_of_discharge: contract.port_of_discharge,
            trade_mode: contract.trade_mode,
            departure: encode_day(contract.departure),
            arrival: encode_day(contract.arrival),
            after_sales_terms: contract.after_sales_terms,
            language: contract.language,
            inspection_body: contract.inspection_body,
            car_count: view.car_count as u32,
            totals: None,
            etag: contract.version.to_string(),
            create_time: Some(wire::timestamp(contract.created_at)),
        }
    }
}

impl From<Page<ContractView>> for pb::ListContractsResponse {
    fn from(page: Page<ContractView>) -> Self {
        Self {
            contracts: page.items.into_iter().map(Into::into).collect(),
            next_page_token: page.next,
        }
    }
}

impl From<ContractTotals> for pb::ContractTotals {
    fn from(totals: ContractTotals) -> Self {
        let stages = Stage::ALL.into_iter().filter_map(|stage| {
            Some(pb::StageCount {
                stage: encode_stage(stage).into(),
                cars: *totals.stages.get(&stage)?,
            })
        });
        Self {
            price: Price::sum(&totals.prices).to_string(),
            unpriced_cars: totals.unpriced_cars,
            stages: stages.collect(),
            batch_ids: totals.batches.iter().map(ToString::to_string).collect(),
        }
    }
}
