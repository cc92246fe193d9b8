//! Puts an answer of codes and dates into words, from the packs that decided it.

use tongguan_api::common::v1::{Answer, CarAnswer, MarketAnswer, Need, Outlook, SourceKind};
use tongguan_language::{message, text};
use tongguan_rules::{Fact, Pack, Rule, day, tariff_code};
use tongguan_vocabulary::stored_text::split_named_value;

use crate::assume::is_assumption_about;
use crate::assume::{parse_assumption, parse_first_and_last_day};
use crate::charges::{COMMON_TARIFF, format_number, render_ageing_remark, render_summary};
use crate::codes::{CHECK_COLUMN, CHECK_DAMAGE, DEADLINE, LEAVE_BY, NOT_REGISTERED};
use crate::dates::{format_day, format_month};
use crate::exported::has_left;
use crate::notice::describe_notice;
use crate::remark::{mark_stage_as_assumed, render_condition, render_remark};
use crate::sentence::describe_rule;
use crate::view::write_lines;
use crate::{Language, words};

/// Writes the sentences of an answer that has only codes. `find_pack` finds a pack by market and digest, or a tariff with an
/// empty digest. Where it finds none, the codes remain.
pub fn render_answer<P: std::ops::Deref<Target = Pack>>(
    mut answer: CarAnswer,
    language: Language,
    find_pack: impl Fn(&str, &str) -> Option<P>,
) -> CarAnswer {
    answer.rules_as_of = answer
        .markets
        .iter()
        .chain(&answer.leaving_china)
        .filter_map(|market| find_pack(&market.market, &market.pack))
        .filter(|pack| !pack.rules.is_empty())
        .filter_map(|pack| day::to_date(pack.as_of))
        .min()
        .map(|day| day.to_string())
        .unwrap_or_default();

    let is_stage_assumed = answer
        .assumed
        .iter()
        .any(|code| is_assumption_about(code, Fact::EmissionChina));
    for market in answer.markets.iter_mut().chain(&mut answer.private_buyer) {
        let pack = find_pack(&market.market, &market.pack);
        render_market(market, pack.as_deref(), language);
        if is_stage_assumed {
            mark_stage_as_assumed(&mut market.remarks, language);
        }

        if let Some(charges) = &mut market.charges {
            let tariff = find_pack(&tariff_code(&market.market), "")
                .or_else(|| find_pack(&tariff_code(COMMON_TARIFF), ""));
            render_summary(charges, tariff.as_deref(), language);
            for remark in &mut market.remarks {
                render_ageing_remark(remark, tariff.as_deref(), language);
            }
        }
    }

    let china = answer
        .leaving_china
        .as_ref()
        .and_then(|china| find_pack(&china.market, &china.pack));
    if let Some(export_answer) = &mut answer.leaving_china {
        render_market(export_answer, china.as_deref(), language);
    }

    let exporter = words::supplier_name("exporter", language);
    for step in &mut answer.exporter_steps {
        render_need(step, china.as_deref(), language);
        // The exporter does these steps in the given order, so only the name of another party is useful.
        step.when.clear();
        if step.who == exporter {
            step.who.clear();
        }
    }

    for remark in &mut answer.remarks {
        render_remark(remark, language);
    }

    // If the car may not leave and was never registered, that remark explains it better than a rule about registered cars.
    let unregistered = answer
        .remarks
        .iter()
        .find(|remark| remark.code == NOT_REGISTERED);
    if let Some((remark, export_answer)) = unregistered.zip(answer.leaving_china.as_mut())
        && export_answer.answer() == Answer::No
    {
        export_answer.because.clone_from(&remark.what);
        if let Some(notice) = &mut export_answer.notice {
            notice.text.clear();
            notice.because_without_notice.clear();
        }
    }

    let main_assumptions: Vec<_> = answer
        .assumed
        .iter()
        .filter(|code| matters_to_buyer(code))
        .cloned()
        .collect();
    answer.main_assumptions = describe_assumptions(&main_assumptions, language);
    answer.assumed = describe_assumptions(&answer.assumed, language);
    language.code().clone_into(&mut answer.language);
    write_lines(&mut answer, language);
    answer
}

/// Writes the sentences of the answer for one market.
pub(crate) fn render_market(answer: &mut MarketAnswer, pack: Option<&Pack>, language: Language) {
    answer.because = describe_reason(answer, pack, language);
    if let Some(pack) = pack {
        answer.name = words::market_name(pack, language);
        if let Some(rule) = pack.rule(&answer.rule) {
            answer.source_kind = api_source_kind(rule).into();
            if answer.sources_conflict {
                answer.disputed_category.clone_from(&rule.category);
            }
        }
        if let Some(notice) = &mut answer.notice {
            notice.text = describe_notice(notice, pack, language);
            if !notice.overdue_since.is_empty()
                && [&answer.rule, &answer.until_rule].contains(&&notice.rule)
                && let Some(rule) = pack.rule(&notice.rule)
            {
                notice.deciding_category.clone_from(&rule.category);
            }
            notice.because_without_notice.clone_from(&answer.because);
            if !answer.because.is_empty() {
                answer.because += text!(language, "answer-sentence-separator");
            }
            answer.because += &notice.text;
        }
    }

    for need in &mut answer.needs {
        render_need(need, pack, language);
    }
    for condition in &mut answer.conditions {
        render_condition(condition, language);
    }
    for remark in &mut answer.remarks {
        render_remark(remark, language);
    }

    // A doubt about stated damage, an unread column or a late departure has no rule. Its step is the reason.
    let is_doubt =
        |need: &&Need| matches!(need.code.as_str(), CHECK_DAMAGE | CHECK_COLUMN | LEAVE_BY);
    if answer.because.is_empty()
        && let Some(step) = answer.needs.iter().find(is_doubt)
    {
        answer.because = step.what.clone();
    }

    if !answer.until.is_empty() {
        render_deadline(answer, pack, language);
    }

    // The digest selects the pack for rendering; a rendered answer does not need it.
    answer.pack.clear();
}

/// The kind of a rule's source, as the API names it.
fn api_source_kind(rule: &Rule) -> SourceKind {
    match rule.source.kind {
        Some(tongguan_rules::SourceKind::LegalText) => SourceKind::LegalText,
        Some(tongguan_rules::SourceKind::OfficialPage) => SourceKind::OfficialPage,
        Some(tongguan_rules::SourceKind::Secondary) => SourceKind::Secondary,
        Some(tongguan_rules::SourceKind::None) => SourceKind::None,
        None => SourceKind::Unspecified,
    }
}

/// Puts the last good day into words. If the reason of the answer does not set it, names the rule that does.
fn render_deadline(answer: &mut MarketAnswer, pack: Option<&Pack>, language: Language) {
    let last_day = format_day(&answer.until, language);
    answer.until_text = words::describe_last_day(&answer.until_event, &last_day, language);

    if let Some(pack) = pack
        && let Some(rule) = pack.rule(&answer.until_rule)
    {
        answer.until_text = text!(
            language,
            "answer-until-with-rule",
            until = &answer.until_text,
            category = rule.category.as_str()
        );
        let sentence = describe_rule(pack, rule, language);
        answer.remarks.push(Need {
            code: DEADLINE.to_owned(),
            what: text!(language, "answer-remark-deadline", rule = sentence),
            ..Need::default()
        });
    }
}

/// The sentence that explains an answer: the deciding rule, or a fixed text for a plain yes, an outage or a market without
/// rules.
fn describe_reason(answer: &MarketAnswer, pack: Option<&Pack>, language: Language) -> String {
    match (answer.answer(), pack) {
        _ if has_left(answer) => text!(language, "answer-remark-has-left").to_owned(),
        (Answer::Yes, _) => text!(language, "answer-reason-no-rule-against").to_owned(),
        _ if needs_only_usual_papers(answer) => text!(language, "answer-reason-routine").to_owned(),
        (Answer::Unavailable, _) => text!(language, "answer-reason-unavailable").to_owned(),
        (_, Some(pack)) if pack.rules.is_empty() => {
            text!(language, "answer-reason-no-rules").to_owned()
        }
        (_, Some(pack)) => pack
            .rule(&answer.rule)
            .map(|rule| describe_rule(pack, rule, language))
            .unwrap_or_default(),
        (_, None) => String::new(),
    }
}

/// True if the deciding rule is one that the car will meet, and does not set its last day either.
pub(crate) fn needs_only_usual_papers(answer: &MarketAnswer) -> bool {
    let sets_last_day = !answer.until.is_empty() && answer.until_rule.is_empty();
    answer.answer() == Answer::YesIf
        && answer.outlook() == Outlook::Routine
        && !answer.needs.is_empty()
        && !sets_last_day
}

/// Fills in the texts of something that the answer asks for: what it is, who supplies it, and when. Its code may name a step,
/// a fact, a document or a rule.
fn render_need(need: &mut Need, pack: Option<&Pack>, language: Language) {
    let code = need.code.clone();
    let (name, heading) = split_named_value(&code).unwrap_or((&code, ""));
    if name == LEAVE_BY {
        name.clone_into(&mut need.code);
        let last_day = format_day(heading, language);
        need.what = text!(language, "answer-leave-by", day = last_day);
        need.who = words::supplier_name("exporter", language);
        return;
    }

    if let Some(step) = words::describe_step(name, language) {
        name.clone_into(&mut need.code);
        need.what = match heading {
            "" => step.action,
            _ => text!(
                language,
                "answer-labelled",
                label = step.action,
                text = heading
            ),
        };
        need.who = step.supplier;
        need.when = step.timing;
        return;
    }

    if let Some(fact) = Fact::from_name(&need.code) {
        words::fact_label(fact, language).clone_into(&mut need.what);
        let supplier = match fact.group() {
            "importer" => "importer",
            _ => "seller",
        };
        need.who = words::supplier_name(supplier, language);
        return;
    }

    if let Some(name) = words::document_name(pack, &need.code, language) {
        need.what = name;
        if let Some(document) = pack.and_then(|pack| pack.document(&need.code)) {
            need.who = words::supplier_name(&document.who, language);
            need.when = words::timing_name(&document.when, language);
        }
        if !need.by.is_empty() {
            need.when = text!(
                language,
                "answer-document-not-needed-from",
                day = format_day(&need.by, language)
            );
        }
        return;
    }

    if let Some(pack) = pack
        && let Some(rule) = pack.rule(&need.code)
    {
        let usual_supplier = if pack.market == tongguan_vocabulary::CN_EXPORT {
            "exporter"
        } else {
            "importer"
        };
        let supplier = rule.cure.as_ref().map_or(usual_supplier, |cure| &cure.who);
        need.what = describe_rule(pack, rule, language);
        need.who = words::supplier_name(supplier, language);
    }
}

/// Assumptions that hold for every car with proper documents; several of them are combined into one text.
const ROUTINE_ASSUMPTIONS: [Fact; 5] = [
    Fact::ConvertedSteering,
    Fact::VinIntact,
    Fact::EngineNumberPresent,
    Fact::TitleBrand,
    Fact::Specifications,
];

/// False for an assumption that goes without saying.
fn matters_to_buyer(code: &str) -> bool {
    match parse_assumption(code) {
        Some(
            (
                Fact::Arrival
                | Fact::FirstRegistered
                | Fact::LastRegistrationCountry
                | Fact::Fuel
                | Fact::PowerKw
                | Fact::EngineCc,
                _,
            )
            | (Fact::Powertrain, "BEV"),
        ) => true,
        Some((Fact::Category, category)) => category != "M1",
        _ => false,
    }
}

/// Puts assumptions into words. Several that hold for any car with proper documents are combined into one clause.
pub(crate) fn describe_assumptions(codes: &[String], language: Language) -> Vec<String> {
    let is_routine = |code: &String| {
        parse_assumption(code).is_some_and(|(fact, _)| ROUTINE_ASSUMPTIONS.contains(&fact))
    };
    let combines_routine = codes.iter().filter(|code| is_routine(code)).count() > 1;

    let mut clauses: Vec<String> = codes
        .iter()
        .filter(|code| !(combines_routine && is_routine(code)))
        .map(|code| describe_assumption(code, language).unwrap_or_else(|| code.clone()))
        .collect();
    if combines_routine {
        clauses.push(text!(language, "answer-assumed-papers-in-order").to_owned());
    }
    clauses
}

/// An assumption as a clause.
fn describe_assumption(code: &str, language: Language) -> Option<String> {
    let (fact, value) = parse_assumption(code)?;

    Some(match fact {
        Fact::Manufactured => describe_assumed_manufacture_period(value, language)?,
        Fact::FirstRegistered => {
            let (first_day, last_day) = parse_first_and_last_day(value)?;
            let [first, last] = [first_day, last_day].map(|day| format_month(day, language));
            if first == last {
                text!(language, "answer-assumed-registered-in", month = first)
            } else {
                text!(
                    language,
                    "answer-assumed-registered-between",
                    first = first,
                    last = last
                )
            }
        }
        Fact::PowerKw => text!(
            language,
            "answer-assumed-power",
            kw = value.trim_end_matches(".0")
        ),
        // The charges may assume the same size. In the same words, the two assumptions are shown as one.
        Fact::EngineCc => text!(
            language,
            "charges-assumed-engine",
            cc = format_number(value, language)
        ),
        Fact::Arrival => text!(
            language,
            "answer-assumed-arrival",
            day = format_day(value, language)
        ),
        Fact::ApplicationDate => text!(
            language,
            "answer-assumed-application-date",
            day = format_day(value, language)
        ),
        Fact::ModelYear => text!(
            language,
            "answer-assumed-model-year",
            year = value.replace("..", "–")
        ),
        Fact::EmissionChina => text!(
            language,
            "answer-assumed-emission-stage",
            stage = value.strip_prefix("china.")?
        ),
        _ => fixed_assumption_text(fact, value, language)?.to_owned(),
    })
}

/// The assumed period of manufacture in words, as one month or as a range of months.
fn describe_assumed_manufacture_period(period: &str, language: Language) -> Option<String> {
    let (first_day, last_day) = parse_first_and_last_day(period)?;
    let first = format_month(first_day, language);
    let last = format_month(last_day, language);

    Some(if first == last {
        text!(language, "answer-assumed-made-in", month = first)
    } else {
        text!(
            language,
            "answer-assumed-made-between",
            first = first,
            last = last
        )
    })
}

/// The text of assumptions that contain no date.
fn fixed_assumption_text(fact: Fact, value: &str, language: Language) -> Option<&'static str> {
    let message = match (fact, value) {
        (Fact::Steering, _) => message!("answer-assumed-left-hand-drive"),
        (Fact::ImporterKind, _) => message!("answer-assumed-company-importer"),
        (Fact::Purpose, "personal") => message!("answer-assumed-personal-purpose"),
        (Fact::Purpose, _) => message!("answer-assumed-commercial-purpose"),
        (Fact::ConvertedSteering, _) => message!("answer-assumed-steering-not-converted"),
        (Fact::DispatchCountry, _) => message!("answer-assumed-shipped-from-china"),
        (Fact::UseNature, _) => message!("answer-assumed-private-use"),
        (Fact::Category, "N1") => message!("answer-assumed-light-goods-vehicle"),
        (Fact::Category, "N3") => message!("answer-assumed-heavy-goods-vehicle"),
        (Fact::Category, "O4") => message!("answer-assumed-heavy-trailer"),
        (Fact::Category, _) => message!("answer-assumed-passenger-car"),
        (Fact::Powertrain, "BEV") => message!("answer-assumed-battery-electric"),
        (Fact::Powertrain, _) => message!("answer-assumed-not-electric"),
        (Fact::Specifications, _) => message!("answer-assumed-chinese-specifications"),
        (Fact::TitleBrand, _) => message!("answer-assumed-no-title-brand"),
        (Fact::OriginCountry, _) => message!("answer-assumed-made-in-china"),
        (Fact::LastRegistrationCountry, _) => message!("answer-assumed-registered-in-china"),
        (Fact::Fuel, _) => message!("answer-assumed-petrol-hybrid"),
        (Fact::VinIntact, _) => message!("answer-assumed-vin-intact"),
        (Fact::EngineNumberPresent, _) => message!("answer-assumed-engine-number-present"),
        (Fact::Stolen, _) => message!("answer-assumed-not-stolen"),
        _ => return None,
    };

    Some(message.text(language))
}

#[cfg(test)]
mod tests {
    use tongguan_rules::Facts;

    use super::*;
    use crate::VinFacts;
    use crate::assume::{assume_facts, format_assumption};

    #[test]
    fn market_without_rules_is_never_permitted() {
        let text = "market: BJ\nname: { en: Benin, zh: 贝宁 }\nversion: 0.0.0\nas_of: 2026-12-22\nrules: []\n";
        let pack = Pack::load(text, &()).unwrap();
        let today = time::macros::date!(2026 - 12 - 01);

        let answer = crate::judge_car(None, [&pack], &Facts::new(), VinFacts::default(), today);

        assert_eq!(answer.markets[0].answer(), Answer::NeedFact);
        for (language, expected) in [
            (Language::English, "No rules were collected yet"),
            (Language::Chinese, "尚未收集"),
            (Language::Russian, "ещё не собраны"),
        ] {
            let rendered = render_answer(answer.clone(), language, |_, _| Some(&pack));
            assert!(rendered.markets[0].because.contains(expected));
            assert!(!rendered.markets[0].needs[0].what.is_empty());
        }
    }

    #[test]
    fn manufacture_within_one_month_names_the_month_once() {
        let describe = |value: &str| {
            let code = format!("{} = {value}", Fact::Manufactured.name());
            describe_assumption(&code, Language::Chinese).unwrap()
        };

        assert_eq!(describe("2022-04-01..2022-04-30"), "出厂于2022年4月");
        assert_eq!(
            describe("2022-04-01..2022-05-17"),
            "出厂于2022年4月至2022年5月之间"
        );
    }

    #[test]
    fn every_assumption_has_a_text_in_each_language() {
        let vin = VinFacts {
            vin_model_year: Some(2022),
            wmi: "LSV",
        };
        for (importer, fuel) in [("company", "petrol"), ("individual", "electric")] {
            let mut facts = Facts::new();
            facts.set_text(Fact::ImporterKind, importer).unwrap();
            facts.set_text(Fact::Fuel, fuel).unwrap();
            facts.set_text(Fact::FirstRegistered, "2022-06").unwrap();

            let car = assume_facts(&facts, vin, time::macros::date!(2026 - 12 - 01));

            assert!(car.assumptions.len() > 8, "{:?}", car.assumptions);
            for fact in &car.assumptions {
                let code = format_assumption(&car.facts, *fact);
                for language in [Language::English, Language::Chinese, Language::Russian] {
                    assert!(describe_assumption(&code, language).is_some(), "{code}");
                }
            }
        }
    }
}
