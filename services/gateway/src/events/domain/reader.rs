//! Which of a tenant's events and webhook endpoints a party may see.

use tongguan_access::NO_COMPANY;

use super::Event;

/// The reader of events, or the owner of a webhook endpoint. A party is named by its credit code.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) enum EventReader {
    /// The tenant's own staff and systems, who see everything.
    Tenant,
    /// An exporter also sees what belongs to no exporter.
    Exporter(String),
    /// An agent also sees what older versions stored, because they did not record agents.
    Agent(String),
    /// An exporter or an agent without a company sees only what belongs to no company.
    NoCompany,
    /// Any other party, such as an inspection body, sees only its own.
    Guest(String),
}

impl EventReader {
    /// Restores a reader from its stored [`Self::kind_name`] and [`Self::party_credit_code`]. Older versions stored no kind.
    pub(crate) fn from_stored_columns(kind: Option<&str>, credit_code: String) -> Self {
        match kind {
            _ if credit_code.is_empty() => Self::Tenant,
            _ if credit_code == NO_COMPANY => Self::NoCompany,
            None | Some("exporter") => Self::Exporter(credit_code),
            Some("agent") => Self::Agent(credit_code),
            Some(_) => Self::Guest(credit_code),
        }
    }

    /// The name of the variant in the database.
    pub(crate) fn kind_name(&self) -> &'static str {
        match self {
            Self::Tenant => "tenant",
            Self::Exporter(_) => "exporter",
            Self::Agent(_) => "agent",
            Self::NoCompany => "no_company",
            Self::Guest(_) => "guest",
        }
    }

    /// The party's credit code; empty for the whole tenant.
    pub(crate) fn party_credit_code(&self) -> &str {
        match self {
            Self::Tenant => "",
            Self::NoCompany => NO_COMPANY,
            Self::Exporter(party) | Self::Agent(party) | Self::Guest(party) => party,
        }
    }

    /// True if the reader may see the event. A party sees its own events; an exporter also sees those without an exporter, and
    /// an agent those whose agent was never recorded, except for cases. Changes of rules and rates are for everybody.
    /// `EventStore::list_events` has the same rule in SQL.
    pub(crate) fn may_read(&self, event: &Event) -> bool {
        let party = self.party_credit_code();
        let is_own = event.exporter == party || event.agent.as_deref() == Some(party);
        let is_public =
            event.kind.starts_with("market.") || event.kind.starts_with("exchange_rates.");

        is_public
            || match self {
                Self::Tenant => true,
                Self::Exporter(_) => is_own || event.exporter.is_empty(),
                Self::Agent(_) => {
                    is_own || (event.agent.is_none() && !event.kind.starts_with("case."))
                }
                Self::NoCompany => {
                    is_own
                        || event.exporter.is_empty()
                            && event.agent.as_deref().is_none_or(str::is_empty)
                }
                Self::Guest(_) => is_own,
            }
    }
}
