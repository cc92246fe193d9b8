//! Compares the versions of rules, tariffs and exchange rates with those last announced, and words a change as an event.

use std::collections::HashMap;

use serde_json::Map;
use time::OffsetDateTime;
use tongguan_vocabulary::StreamCursor;

use super::{EventFeed, FeedEvent};
use crate::rule_versions::{ContentVersion, RuleVersions, VersionSchedule};

/// Something whose changes are announced. The text is a market's code.
#[derive(Debug, PartialEq, Eq)]
pub(crate) enum Topic {
    Rules(String),
    Tariff(String),
    ExchangeRates,
}

impl Topic {
    /// Name in the database.
    pub(crate) fn name(&self) -> String {
        match self {
            Self::Rules(market) => format!("rules/{market}"),
            Self::Tariff(market) => format!("tariff/{market}"),
            Self::ExchangeRates => "exchange_rates".to_owned(),
        }
    }
}

/// The versions that the last event about a topic announced.
#[derive(Debug, Default)]
pub(crate) struct Announcement {
    pub(crate) versions: VersionSchedule,
    pub(crate) change_count: u64,
}

/// A topic whose versions are not those of its last announcement.
#[derive(Debug)]
pub(crate) struct RuleChange {
    pub(crate) topic: Topic,
    pub(crate) previous: Announcement,
    pub(crate) versions: VersionSchedule,
}

/// Finds the changes since the last announcements, which are given by the names of their topics.
pub(crate) fn find_rule_changes(
    mut announced: HashMap<String, Announcement>,
    current: RuleVersions,
) -> Vec<RuleChange> {
    split_into_topics(current)
        .map(|(topic, versions)| RuleChange {
            previous: announced.remove(&topic.name()).unwrap_or_default(),
            topic,
            versions,
        })
        .filter(|change| change.versions != change.previous.versions)
        .collect()
}

/// Drops the changes whose topic has other versions by now.
pub(crate) fn drop_unsettled_changes(changes: &mut Vec<RuleChange>, current: RuleVersions) {
    let topics: Vec<_> = split_into_topics(current).collect();

    changes.retain(|change| {
        topics
            .iter()
            .any(|(topic, versions)| *topic == change.topic && *versions == change.versions)
    });
}

fn split_into_topics(current: RuleVersions) -> impl Iterator<Item = (Topic, VersionSchedule)> {
    let rates = VersionSchedule {
        in_force: Some(ContentVersion {
            number: String::new(),
            digest: current.rates_digest,
        }),
        scheduled: Vec::new(),
    };

    current
        .markets
        .into_iter()
        .flat_map(|(market, versions)| {
            [
                (Topic::Rules(market.clone()), versions.rules),
                (Topic::Tariff(market), versions.tariff),
            ]
        })
        .chain([(Topic::ExchangeRates, rates)])
}

impl RuleChange {
    /// The number of this change for its topic. A digest would not identify it, because a rollback repeats one.
    pub(crate) fn number(&self) -> u64 {
        self.previous.change_count + 1
    }

    pub(crate) fn to_event(&self, now: OffsetDateTime) -> FeedEvent {
        let is_same_in_force = self.versions.in_force == self.previous.versions.in_force;
        let (verb, version) = match self.versions.scheduled.last() {
            Some(scheduled) if is_same_in_force => ("scheduled", scheduled.clone()),
            _ => (
                "changed",
                self.versions.in_force.clone().unwrap_or_default(),
            ),
        };

        let (feed, kind) = match self.topic {
            Topic::Rules(_) => (EventFeed::Rules, format!("market.rules_{verb}")),
            Topic::Tariff(_) => (EventFeed::Charges, format!("market.tariff_{verb}")),
            Topic::ExchangeRates => (EventFeed::Charges, format!("exchange_rates.{verb}")),
        };
        let mut data = Map::from_iter([("digest".to_owned(), version.digest.into())]);
        let subject = match &self.topic {
            Topic::Rules(market) | Topic::Tariff(market) => {
                data.insert("market".to_owned(), market.as_str().into());
                data.insert("pack_version".to_owned(), version.number.into());
                format!("markets/{market}")
            }
            Topic::ExchangeRates => "exchangeRates".to_owned(),
        };

        FeedEvent {
            feed,
            version: self.number(),
            kind,
            subject,
            at: now.truncate_to_microsecond(),
            data,
            exporter: String::new(),
            agent: None,
            cursor: StreamCursor::default(),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::rule_versions::MarketVersions;

    fn versions_with_kenyan_rules(digest: &str) -> RuleVersions {
        let kenya = MarketVersions {
            rules: VersionSchedule {
                in_force: Some(ContentVersion {
                    number: "2026.1.1".to_owned(),
                    digest: digest.to_owned(),
                }),
                scheduled: Vec::new(),
            },
            tariff: VersionSchedule::default(),
        };
        RuleVersions {
            markets: [("KE".to_owned(), kenya)].into(),
            rates_digest: "rates".to_owned(),
            propagation_time: std::time::Duration::ZERO,
        }
    }

    #[test]
    fn unsettled_pack_does_not_hold_back_new_exchange_rates() {
        let mut changes = find_rule_changes(HashMap::new(), versions_with_kenyan_rules("new"));

        drop_unsettled_changes(&mut changes, versions_with_kenyan_rules("old"));

        let topics: Vec<_> = changes.into_iter().map(|change| change.topic).collect();
        assert_eq!(topics, [Topic::ExchangeRates]);
    }
}
