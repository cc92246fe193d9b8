//! Walks the console in Chinese as every role. Each link that a role is shown must open, and no page may show JSON, a code of the
//! program, or English. The pages of the two main roles are also read in English and Russian, for field names and codes. Each form is sent with wrong values, and must come back with them.

pub(crate) mod forms;
pub(crate) mod page;

use std::collections::{BTreeMap, BTreeSet, VecDeque};

use tongguan_access::Role;

use crate::browser::Session;
use crate::platform::{
    AUTHORITY, CUSTOMS, EXPORTER, OTHER_COMPANY, Person, Platform, TO_KAZAKHSTAN, person,
    sample_car,
};

/// Addresses that differ only in ids and values show the same kind of page, and each role opens one of them. The pages of cars and
/// batches depend on their state, so the two roles that work on them open them all.
const PAGES_WITH_STATES: [&str; 2] = ["/console/cars/*?", "/console/batches/*?"];
const MAIN_ROLES: [Person; 2] = [EXPORTER, AUTHORITY];

/// These forms refuse no value. Two verify any text and give a verdict, one saves an inspector's draft, and the decision on a
/// submission names its wrong facts.
const FORMS_THAT_TAKE_ALL: [&str; 4] = [
    "/console/border?",
    "/console/manifest?",
    "/console/yard/*?",
    "/console/cases/*/submit?",
];
/// Integrators read the codes of the API on purpose.
const PAGES_WITH_CODES: [&str; 2] = ["/console/integrator", "/docs"];

/// An installation with an exported car, a certified one, a refused one, two that wait for an officer, and an application.
/// Also returns the page of a car with stored scans.
async fn start_installation(has_authority: bool) -> (Platform, String) {
    let platform = Platform::with_car_and_settings(sample_car(TO_KAZAKHSTAN), |settings| {
        settings.clearance.service.no_authority = !has_authority;
    })
    .await;

    platform.export().await;
    for sample in ["02", "27", "38", "51"] {
        platform.run("demo", &sample_car(sample)).await;
    }
    let batch = platform
        .apply_for_licence("demo", &platform.build_applied_cars()[1..3])
        .await;
    (
        platform,
        format!("/console/cars/{}", batch.schedule[0].case_id),
    )
}

fn list_people_of_tenant() -> Vec<Person> {
    Role::ALL
        .into_iter()
        .map(|role| {
            let user = Person { role, ..EXPORTER };
            match role {
                Role::InspectionBody => user.of("91654004MA8TGD012L"),
                Role::MarketplaceAgent => user.of(OTHER_COMPANY),
                _ => user,
            }
        })
        .collect()
}

/// The address without its ids, and with only the first name of its query.
pub(crate) fn kind_of_page(address: &str) -> String {
    let is_id = |part: &str| {
        part.contains(|character: char| {
            character.is_ascii_digit() || character.is_ascii_uppercase()
        })
    };
    let (path, query) = address.split_once('?').unwrap_or((address, ""));

    let parts: Vec<&str> = path
        .split('/')
        .map(|part| if is_id(part) { "*" } else { part })
        .collect();
    let (first_field, _) = query.split_once('=').unwrap_or_default();
    format!("{}?{first_field}", parts.join("/"))
}

#[derive(Default)]
struct Walk {
    /// The page with the most links. Every role that is shown it opens it.
    car_with_scans: String,
    opened_kinds: BTreeSet<String>,
    /// The targets of the forms that were sent, each with its first field.
    sent_forms: BTreeSet<String>,
    /// Each fault with the first place where it was seen.
    faults: BTreeMap<String, String>,
}

impl Walk {
    async fn send_wrong_values(&mut self, session: &Session, html: &str, address: &str) {
        for form in forms::list_forms(html, address) {
            let Some(field) = form.typed.first().and_then(|name| name.split(':').next()) else {
                continue;
            };
            let kind = format!("{} {field}", kind_of_page(&form.action));
            if !FORMS_THAT_TAKE_ALL
                .iter()
                .any(|form| kind.starts_with(form))
                && self.sent_forms.insert(kind.clone())
            {
                for fault in form.find_faults_of_refusal(session).await {
                    self.faults
                        .insert(format!("{kind}: {fault}"), address.to_owned());
                }
            }
        }
    }

    async fn follow_all_links(&mut self, platform: &Platform, user: Person) {
        let mut session = platform.sign_in(user).await;
        session.language = "zh";

        let mut other_languages = Vec::new();
        if MAIN_ROLES.contains(&user) {
            for language in ["en", "ru"] {
                let mut session = platform.sign_in(user).await;
                session.language = language;
                other_languages.push(session);
            }
        }

        let mut pending = VecDeque::from([("/console".to_owned(), String::new())]);
        let mut opened: BTreeMap<String, BTreeSet<String>> = BTreeMap::new();
        while let Some((address, referrer)) = pending.pop_front() {
            let kind = kind_of_page(&address);
            let is_wanted = address == self.car_with_scans
                || MAIN_ROLES.contains(&user) && PAGES_WITH_STATES.contains(&kind.as_str());
            let of_kind = opened.entry(kind.clone()).or_default();
            if !(of_kind.is_empty() || is_wanted) || !of_kind.insert(address.clone()) {
                continue;
            }

            platform.refill_quotas();
            let response = session.get(&address).await;
            let status = response.status();
            let header = |name: &str| response.headers()[name].to_str().unwrap().to_owned();
            let mut note_fault = |fault: String| {
                let place = format!(
                    "{} of {}, from {referrer} to {address}",
                    user.role, user.tenant
                );
                self.faults.entry(fault).or_insert(place);
            };

            if status.is_redirection() {
                pending.push_back((header("location"), referrer));
            } else if !status.is_success() {
                note_fault(format!("{kind} gives {} status {status}", user.role));
            } else if header("content-type").starts_with("text/html") {
                let html = response.text().await.unwrap();
                if !PAGES_WITH_CODES
                    .iter()
                    .any(|page| address.starts_with(page))
                {
                    let mut texts = page::find_raw_texts(&html);
                    texts.extend(page::find_program_texts(&html));
                    for session in &other_languages {
                        platform.refill_quotas();
                        let html = session.get(&address).await.text().await.unwrap();
                        texts.extend(page::find_program_texts(&html));
                    }
                    texts.into_iter().for_each(note_fault);
                }
                self.send_wrong_values(&session, &html, &address).await;
                pending.extend(
                    page::list_links(&html, &address)
                        .into_iter()
                        .map(|link| (link, address.clone())),
                );
            }
        }
        self.opened_kinds.extend(opened.into_keys());
    }
}

async fn walk_as(platform: Platform, car_with_scans: String, people: Vec<Person>) -> Walk {
    let mut walk = Walk {
        car_with_scans,
        ..Walk::default()
    };
    for user in people {
        walk.follow_all_links(&platform, user).await;
    }
    platform.stop().await;
    walk
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "a long run: tests/run long"]
async fn long_run_every_link_opens_for_every_role_of_an_own_installation() {
    let (platform, car_with_scans) = start_installation(false).await;
    let mut people = list_people_of_tenant();
    people.push(Person {
        second_role: Some(Role::LicenceOfficer),
        ..EXPORTER
    });

    let walk = walk_as(platform, car_with_scans, people).await;

    assert!(walk.faults.is_empty(), "{:#?}", walk.faults);
    for kind in ["/console/cars/*?", "/console/people?", "/console/yard?"] {
        assert!(walk.opened_kinds.contains(kind), "{kind}");
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "a long run: tests/run long"]
async fn long_run_every_link_opens_for_every_role_of_a_platform() {
    let (platform, car_with_scans) = start_installation(true).await;
    let mut people = vec![AUTHORITY, CUSTOMS, person("commerce", "wu", Role::Auditor)];
    people.extend(list_people_of_tenant());

    let walk = walk_as(platform, car_with_scans, people).await;

    assert!(walk.faults.is_empty(), "{:#?}", walk.faults);
    for kind in [
        "/console/batches/*/return?",
        "/console/cars/*/bar?",
        "/console/cases/*/papers/*?",
        "/console/visits?",
    ] {
        assert!(walk.opened_kinds.contains(kind), "{kind}");
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn every_link_opens_for_the_exporter_of_one_car() {
    let platform = Platform::with_car(sample_car(TO_KAZAKHSTAN)).await;
    let page_of_car = format!("/console/cars/{}", platform.case_id);

    let walk = walk_as(platform, page_of_car, vec![EXPORTER]).await;

    assert!(walk.faults.is_empty(), "{:#?}", walk.faults);
    assert!(walk.opened_kinds.contains("/console/cars/*?"));
    assert!(
        walk.sent_forms.contains("/console/company? company.name"),
        "{:?}",
        walk.sent_forms
    );
}
