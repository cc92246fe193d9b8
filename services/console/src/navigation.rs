//! The sections of the console, and the roles that work in each.

use tongguan_language::{Language, Message};

use crate::address::{self, Address as _};
use crate::texts::message;
use crate::user::User;

/// A link of the navigation.
pub(crate) struct Section {
    /// The name by which a page says that it belongs to this section.
    pub(crate) part: &'static str,
    pub(crate) path: &'static str,
    pub(crate) label: &'static str,
    /// True if it stands in the menu, apart from the daily work.
    pub(crate) is_in_menu: bool,
}

/// The sections of a clerk's daily work.
const DAILY_WORK: [&str; 4] = [
    address::Home::ROUTE,
    address::Cars::ROUTE,
    address::Contracts::ROUTE,
    address::Batches::ROUTE,
];

/// A section with the condition under which a user sees it.
struct NavigationEntry {
    part: &'static str,
    path: &'static str,
    label: Message,
    is_shown: fn(&User) -> bool,
}

/// All sections, in the order shown.
const ENTRIES: &[NavigationEntry] = &[
    NavigationEntry {
        part: "home",
        path: address::Home::ROUTE,
        label: message!("exporter-nav-home"),
        is_shown: is_exporter_or_agent,
    },
    NavigationEntry {
        part: "desk",
        path: address::Desk::ROUTE,
        label: message!("exporter-nav-desk"),
        is_shown: is_licensing_officer,
    },
    NavigationEntry {
        part: "supervision",
        path: address::Supervision::ROUTE,
        label: message!("authority-nav-supervision"),
        is_shown: |user| {
            !is_exporter_or_agent(user)
                && (user.is_granted("clearance.override") || user.is_granted("clearance.audit"))
        },
    },
    NavigationEntry {
        part: "home",
        path: address::Home::ROUTE,
        label: message!("console-check"),
        is_shown: |user| !is_exporter_or_agent(user) && user.is_granted("destinations.read"),
    },
    NavigationEntry {
        part: "cars",
        path: address::Cars::ROUTE,
        label: message!("console-cars"),
        is_shown: is_exporter_or_agent,
    },
    NavigationEntry {
        part: "contracts",
        path: address::Contracts::ROUTE,
        label: message!("exporter-nav-contracts"),
        is_shown: is_clerk,
    },
    NavigationEntry {
        part: "cases",
        path: address::Cases::ROUTE,
        label: message!("console-cases"),
        is_shown: |user| user.is_granted("clearance.read") && !is_exporter_or_agent(user),
    },
    NavigationEntry {
        part: "batches",
        path: address::Batches::ROUTE,
        label: message!("exporter-nav-licences"),
        is_shown: |user| user.is_granted("clearance.submit") || is_licensing_officer(user),
    },
    NavigationEntry {
        part: "certificates",
        path: address::Certificates::ROUTE,
        label: message!("exporter-nav-certificates"),
        is_shown: is_clerk,
    },
    NavigationEntry {
        part: "check",
        path: address::Check::ROUTE,
        label: message!("console-check"),
        is_shown: is_clerk,
    },
    NavigationEntry {
        part: "yard",
        path: address::InspectorHome::ROUTE,
        label: message!("console-inspections"),
        is_shown: |user| user.is_granted("inspection.write"),
    },
    NavigationEntry {
        part: "border",
        path: address::Border::ROUTE,
        label: message!("console-border"),
        is_shown: |user| user.is_granted("clearance.customs") || !is_exporter_or_agent(user),
    },
    NavigationEntry {
        part: "overview",
        path: address::Overview::ROUTE,
        label: message!("console-overview"),
        is_shown: |user| user.is_granted("clearance.read"),
    },
    NavigationEntry {
        part: "company",
        path: address::Company::ROUTE,
        label: message!("exporter-nav-company"),
        is_shown: is_clerk,
    },
    NavigationEntry {
        part: "people",
        path: address::People::ROUTE,
        label: message!("accounts-people"),
        is_shown: |user| user.is_granted("accounts.manage"),
    },
    NavigationEntry {
        part: "integrator",
        path: address::Integrator::ROUTE,
        label: message!("console-integrator"),
        is_shown: |user| user.is_granted("gateway.write"),
    },
];

/// True for those who prepare and submit their company's cars.
pub(crate) fn is_clerk(user: &User) -> bool {
    user.is_granted("clearance.submit")
}

/// True if the navigation of this page shows whether a review waits. Finding out takes several calls, so only the first page of a
/// section does.
pub(crate) fn shows_waiting_review(user: &User, path: &str) -> bool {
    is_clerk(user)
        && is_licensing_officer(user)
        && (DAILY_WORK.contains(&path) || ["/", address::Desk::ROUTE].contains(&path))
}

fn is_in_menu(path: &str, user: &User) -> bool {
    let is_due = path == address::Desk::ROUTE && user.is_review_waiting;
    is_clerk(user) && !DAILY_WORK.contains(&path) && !is_due
}

/// True for exporters and their agents.
pub(crate) fn is_exporter_or_agent(user: &User) -> bool {
    user.is_granted("clearance.write")
}

/// True for officers who decide cases or record licences.
pub(crate) fn is_licensing_officer(user: &User) -> bool {
    user.is_granted("clearance.decide") || user.is_granted("clearance.licence")
}

/// The sections that this user sees.
pub(crate) fn sections_for(user: &User, language: Language) -> Vec<Section> {
    ENTRIES
        .iter()
        .filter(|entry| (entry.is_shown)(user))
        .map(|entry| Section {
            part: entry.part,
            path: entry.path,
            label: entry.label.text(language),
            is_in_menu: is_in_menu(entry.path, user),
        })
        .collect()
}
