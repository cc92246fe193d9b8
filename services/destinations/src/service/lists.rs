//! Lists of markets, rules and versions of packs, with keyset pagination.

use std::cmp::Reverse;
use std::sync::Arc;

use time::OffsetDateTime;
use tongguan_access::Caller;
use tongguan_rpc::PageToken;
use tongguan_rules::{Pack, Rule, Version};

use super::markets::require_rule_pack;
use super::{MarketDetails, Service, require_market};
use crate::domain::{Catalogue, Publication, PublicationState};
use crate::error::Error;

const DEFAULT_PAGE_SIZE: u32 = 100;
const MAX_PAGE_SIZE: u32 = 200;
const MAX_RULE_PAGE_SIZE: u32 = 500;
const DEFAULT_PUBLICATION_PAGE_SIZE: u32 = 50;

/// A page of a list, and the token of the next page.
pub(crate) type Page<T> = (Vec<T>, String);

impl Service {
    /// Countries without collected rules, sorted by code.
    pub(crate) async fn list_markets_without_rules(&self) -> Result<Vec<MarketDetails>, Error> {
        let catalogue = self.catalogue().await?;
        Ok(catalogue
            .packs_without_rules()
            .map(self.market_view_builder(&catalogue))
            .collect())
    }

    /// Reads past the cache, so that all replicas agree.
    pub(crate) async fn count_confirmed_publications(&self) -> Result<u64, Error> {
        Ok(self.store.count_confirmed_publications().await?)
    }

    /// True if a loss of this service's data is not acknowledged.
    pub(crate) async fn has_lost_data(&self) -> Result<bool, Error> {
        Ok(self.store.has_lost_data().await?)
    }

    /// Markets, sorted by code.
    pub(crate) async fn list_markets(
        &self,
        page_token: &str,
        page_size: i32,
    ) -> Result<Page<MarketDetails>, Error> {
        let paging = PageToken::for_query(&["ListMarkets"]);
        let after = paging.decode(page_token)?;
        let page_size = PageToken::clamp_size(page_size, DEFAULT_PAGE_SIZE, MAX_PAGE_SIZE);

        let catalogue = self.catalogue().await?;
        let items: Vec<MarketDetails> = catalogue
            .iter()
            .filter(|pack| after.as_ref().is_none_or(|after| pack.market > *after))
            .take(page_size as usize + 1)
            .map(self.market_view_builder(&catalogue))
            .collect();

        Ok(paging.cut_page(items, page_size, |view| view.pack.market.clone()))
    }

    /// The rules of a market in the order of evaluation, including rules of its layers.
    pub(crate) async fn list_rules(
        &self,
        market: &str,
        category: &str,
        page_token: &str,
        page_size: i32,
    ) -> Result<(Arc<Pack>, Page<Rule>), Error> {
        let pack = require_rule_pack(&*self.catalogue().await?, market)?.clone();

        // The order depends on the pack, so the page token is bound to the pack's digest.
        let paging = PageToken::for_query(&["ListRules", &pack.digest, category]);
        let after = paging.decode(page_token)?;
        let page_size = PageToken::clamp_size(page_size, DEFAULT_PAGE_SIZE, MAX_RULE_PAGE_SIZE);

        let mut rules = pack
            .rules
            .iter()
            .filter(|rule| category.is_empty() || rule.category == category);
        if let Some(last_id) = &after {
            // Skip the earlier pages, up to and including their last rule.
            rules.by_ref().find(|rule| rule.id == *last_id);
        }
        let items: Vec<Rule> = rules.take(page_size as usize + 1).cloned().collect();

        Ok((
            pack,
            paging.cut_page(items, page_size, |rule| rule.id.clone()),
        ))
    }

    /// Versions of packs, newest first. For a single market, includes the versions that came with the program. Only tenants that
    /// publish packs see proposals.
    pub(crate) async fn list_publications(
        &self,
        caller: &Caller,
        market: &str,
        state: Option<PublicationState>,
        page_token: &str,
        page_size: i32,
    ) -> Result<Page<(Publication, PublicationState)>, Error> {
        let catalogue = self.catalogue().await?;

        let state_filter = format!("{state:?}");
        let paging = PageToken::for_query(&["ListPublications", market, &state_filter]);
        let after = paging.decode(page_token)?;
        let page_size =
            PageToken::clamp_size(page_size, DEFAULT_PUBLICATION_PAGE_SIZE, MAX_PAGE_SIZE);

        let mut publications: Vec<Publication> = self.publications().to_vec();
        if !market.is_empty() {
            require_market(&catalogue, market)?;
            publications.retain(|publication| publication.market == market);
            // Add the versions that came with the program. One can be stored several times, with different base packs; the
            // first is the newest, and only that is listed.
            for stored in self.store.list_stored_versions(market).await? {
                if publications
                    .iter()
                    .all(|listed| listed.version != stored.version)
                {
                    publications.push(stored);
                }
            }
        }

        let now = self.now();
        let sees_proposals = self.can_publish(caller);
        let mut listed: Vec<(Publication, PublicationState)> = publications
            .into_iter()
            .filter(|publication| {
                sees_proposals || publication.state(now) != PublicationState::Proposed
            })
            .map(|publication| {
                let actual_state = publication_state_in_catalogue(&publication, &catalogue, now);
                (publication, actual_state)
            })
            .filter(|(_, actual_state)| state.is_none_or(|state| state == *actual_state))
            .collect();
        listed.sort_by_cached_key(|(publication, _)| {
            let version = publication.version.parse::<Version>().ok();
            (
                Reverse((publication.created_at, version)),
                publication.digest.clone(),
            )
        });

        let page_key =
            |(publication, _): &(Publication, PublicationState)| publication.digest.clone();
        // On later pages, skip everything up to and including the last entry of the page before.
        let items = listed
            .into_iter()
            .skip_while(|item| after.as_ref().is_some_and(|after| page_key(item) != *after))
            .skip(usize::from(after.is_some()))
            .take(page_size as usize + 1)
            .collect();
        Ok(paging.cut_page(items, page_size, page_key))
    }
}

/// The state of a publication, taking into account the market's version in the catalogue. It is `Superseded` if it has
/// taken effect but another version is in force, or if it is still pending and no higher than the version in force.
fn publication_state_in_catalogue(
    publication: &Publication,
    catalogue: &Catalogue,
    now: OffsetDateTime,
) -> PublicationState {
    let version = publication.version.parse::<Version>().ok();
    let version_in_force = catalogue
        .find_pack_with_rules(&publication.market)
        .map(|pack| &pack.version);

    match publication.state(now) {
        PublicationState::InForce if version.as_ref() == version_in_force => {
            PublicationState::InForce
        }
        PublicationState::InForce => PublicationState::Superseded,
        // A version that is not higher than the one in force never takes effect.
        _ if version.as_ref() <= version_in_force => PublicationState::Superseded,
        pending => pending,
    }
}
