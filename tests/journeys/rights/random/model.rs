//! What must hold after the accepted calls of a round, worked out without asking the platform.

use std::collections::BTreeSet;

use tongguan_access::Role;

use super::actions::{Action, Defect, Step};
use super::calls::Exchange;
use crate::platform::{AUTHORITY, EXPORTER, OWN_OFFICER, Person, Platform, person, text};
use crate::rights::parties::{
    AGENT, BANK_ACCOUNT, BODY, HOLDER_CODE, OTHER_AGENT, OUTSIDE_OFFICER, OUTSIDER, OWN_CUSTOMS,
    RIVAL, RIVALS_BODY,
};

/// The body that the holder invited.
pub(super) const INVITED_BODY: Person =
    person("demo", "jiang", Role::InspectionBody).of("91310000MA1K00002C");

/// A cause for which every submission is refused, other than a finding.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Ban {
    Stolen,
    Scrapped,
    AuthoritysBar,
    /// Officers revoked a certificate. Lifting that needs a new file, which nobody uploads here.
    Stop,
}

pub(super) struct Report {
    pub(super) id: String,
    pub(super) body: Person,
    /// `None` if the report passed the car.
    defect: Option<Defect>,
    /// Its defect then bans nothing, and is still disclosed.
    is_taken_back: bool,
}

pub(super) struct Model {
    pub(super) reports: Vec<Report>,
    bans: BTreeSet<Ban>,
    does_destination_ban_floods: bool,
    engine_number: String,
    holders_cases: Vec<String>,
    /// The cases on which the holder has confirmed the mandate of `AGENT`.
    mandated_cases: BTreeSet<String>,
    may_agent_change_vehicle: bool,
    /// True once the other tenant has its own record of the car, which it may change.
    is_registered_elsewhere: bool,
}

impl Model {
    pub(super) fn new(platform: &Platform) -> Self {
        Self {
            reports: vec![Report {
                id: text(&platform.inspection["id"]).to_owned(),
                body: BODY,
                defect: None,
                is_taken_back: false,
            }],
            bans: BTreeSet::new(),
            does_destination_ban_floods: platform.car["destination"] == "SA",
            engine_number: text(&platform.car["vehicle"]["engine_number"]).to_owned(),
            holders_cases: vec![platform.case_id.clone()],
            mandated_cases: BTreeSet::new(),
            may_agent_change_vehicle: false,
            is_registered_elsewhere: false,
        }
    }

    /// The parties whose turn an action is. The platform may still refuse it, for the state of the car or its case.
    pub(super) fn parties_with_right(&self, action: Action, case_id: &str) -> Vec<Person> {
        let with_agent_if = |has_mandate: bool, parties: &[Person]| {
            let agent = has_mandate.then_some(AGENT);
            parties.iter().copied().chain(agent).collect()
        };
        let has_mandate = self.mandated_cases.contains(case_id);
        let holder_and_officers = [EXPORTER, OWN_OFFICER, OWN_CUSTOMS];

        match action {
            Action::Browse => vec![
                AGENT,
                OTHER_AGENT,
                RIVAL,
                RIVALS_BODY,
                OUTSIDER,
                OUTSIDE_OFFICER,
            ],
            Action::ReadCase | Action::PrintPackingList => {
                with_agent_if(has_mandate, &holder_and_officers)
            }
            Action::AttachInvoice => with_agent_if(has_mandate, &[EXPORTER]),
            Action::ChangeSteering(_)
            | Action::ChangeBrand
            | Action::ReportStolen
            | Action::ReportRecovered
            | Action::Scrap => {
                let mut parties: Vec<Person> =
                    with_agent_if(self.may_agent_change_vehicle, &holder_and_officers);
                if self.is_registered_elsewhere {
                    parties.extend([OUTSIDER, OUTSIDE_OFFICER]);
                }
                parties
            }
            Action::EnterBar | Action::LiftBar => vec![AUTHORITY],
            Action::DismissFindings(_) => Vec::new(),
            Action::Inspect(_) => vec![BODY, INVITED_BODY, RIVALS_BODY],
            Action::WithdrawReport(index) | Action::SupersedeWithPass(index) => {
                vec![self.reports[index].body]
            }
            Action::ProposeMandate => vec![AGENT, AGENT, OTHER_AGENT],
            Action::ConfirmMandate
            | Action::RevokeMandate
            | Action::OpenCase
            | Action::Submit
            | Action::WithdrawCase
            | Action::ApplyForLicence => vec![EXPORTER],
            Action::Permit | Action::Amend | Action::RevokeAsClericalError => vec![OWN_OFFICER],
            Action::PermitAsPair => vec![OWN_OFFICER, OWN_CUSTOMS],
            Action::RecordLicence | Action::RevokeAndStop => vec![OWN_OFFICER, AUTHORITY],
            Action::UseCertificate => vec![OWN_CUSTOMS],
            Action::SubmitRivalCase => vec![RIVAL],
            Action::ClaimInOtherTenant => vec![OUTSIDER],
        }
    }

    pub(super) fn has_right(&self, step: Step, case_id: &str) -> bool {
        let is_in_own_tenant = step.action == Action::OpenCase && step.person == OUTSIDER;
        is_in_own_tenant
            || self
                .parties_with_right(step.action, case_id)
                .contains(&step.person)
    }

    /// Notes what a call has changed.
    pub(super) fn record(&mut self, step: Step, exchange: &Exchange, case_id: &str) {
        if !exchange.is_accepted() {
            return;
        }
        let new_report = |defect| Report {
            id: text(&exchange.response["id"]).to_owned(),
            body: step.person,
            defect,
            is_taken_back: false,
        };

        match step.action {
            Action::ClaimInOtherTenant => self.is_registered_elsewhere = true,
            // Another tenant's word neither bans the holder's car nor lifts a ban.
            _ if step.person.tenant == OUTSIDER.tenant => {}
            Action::ReportStolen => self.bans.extend([Ban::Stolen]),
            Action::ReportRecovered => self.bans.retain(|ban| *ban != Ban::Stolen),
            Action::EnterBar => self.bans.extend([Ban::AuthoritysBar]),
            Action::LiftBar => self.bans.retain(|ban| *ban != Ban::AuthoritysBar),
            Action::Scrap => self.bans.extend([Ban::Scrapped]),
            Action::RevokeAndStop => self.bans.extend([Ban::Stop]),
            Action::Inspect(defect) => self.reports.push(new_report(defect)),
            Action::WithdrawReport(index) => self.reports[index].is_taken_back = true,
            Action::SupersedeWithPass(index) => {
                self.reports[index].is_taken_back = true;
                self.reports.push(new_report(None));
            }
            Action::OpenCase => self.holders_cases.push(case_id.to_owned()),
            Action::ConfirmMandate => {
                self.mandated_cases.insert(case_id.to_owned());
                self.may_agent_change_vehicle = true;
            }
            Action::RevokeMandate => {
                self.mandated_cases.remove(case_id);
                self.may_agent_change_vehicle = false;
            }
            _ => {}
        }
    }

    /// True if a fresh submission in this tenant must be refused. A rival's word never refuses the car.
    pub(super) fn is_banned_in(&self, tenant: &str) -> bool {
        if tenant != EXPORTER.tenant {
            return self.bans.contains(&Ban::AuthoritysBar);
        }
        let bans_car = |report: &Report| match report.defect {
            _ if report.body == RIVALS_BODY || report.is_taken_back => false,
            Some(Defect::FalseVin) => true,
            Some(Defect::Flood) => self.does_destination_ban_floods,
            Some(Defect::Appearance) | None => false,
        };
        !self.bans.is_empty() || self.reports.iter().any(bans_car)
    }

    /// The kinds of the findings that the car's page must show.
    pub(super) fn standing_findings(&self) -> impl Iterator<Item = &'static str> {
        self.reports
            .iter()
            .filter_map(|report| match report.defect? {
                Defect::Flood => Some("FLOOD"),
                Defect::FalseVin => Some("FALSE_IDENTITY"),
                Defect::Appearance => None,
            })
    }

    /// The texts that this person must not learn from any response.
    pub(super) fn secrets_from(&self, person: Person) -> Vec<&str> {
        if [EXPORTER, OWN_OFFICER, OWN_CUSTOMS, AUTHORITY].contains(&person) {
            return Vec::new();
        }
        let is_mandated = |case: &&String| person == AGENT && self.mandated_cases.contains(*case);
        let (own_cases, other_cases): (Vec<_>, Vec<_>) =
            self.holders_cases.iter().partition(is_mandated);

        let mut secrets: Vec<&str> = other_cases.into_iter().map(String::as_str).collect();
        if own_cases.is_empty() {
            secrets.push(BANK_ACCOUNT);
        }
        if person == RIVAL {
            secrets.extend([HOLDER_CODE, &self.engine_number]);
        }
        secrets
    }
}
