//! Pages of a list that is ordered by id, and their tokens.

use tongguan_rpc::{PageToken, PageTokenError, Violations};
use tongguan_vocabulary::FieldFault;
use uuid::Uuid;

use crate::Error;

const DEFAULT_PAGE_SIZE: u32 = 50;

/// The requested page of a list in the order of its ids.
pub(crate) struct PageRequest {
    /// Last id of the page before this one.
    pub(crate) after: Option<Uuid>,
    /// Rows to read: one more than the page shows, to learn whether there is a next page.
    pub(crate) fetch_limit: u32,
    tokens: PageToken,
}

impl PageRequest {
    /// Reads the token and the size of a page; 0 means 50 rows. `list_identity` is everything that distinguishes the list.
    pub(crate) fn parse(
        list_identity: &[&str],
        page_token: &str,
        page_size: i32,
        max_page_size: u32,
    ) -> Result<Self, Error> {
        let mut violations = Violations::default();
        violations.check(page_size >= 0, "page_size", || {
            FieldFault::negative(format!("is {page_size}, below 0"))
        });
        violations.finish()?;

        let tokens = PageToken::for_query(list_identity);
        let after = tokens
            .decode(page_token)?
            .map(|id| id.parse().map_err(|_| PageTokenError))
            .transpose()?;
        Ok(Self {
            after,
            fetch_limit: PageToken::clamp_size(page_size, DEFAULT_PAGE_SIZE, max_page_size) + 1,
            tokens,
        })
    }

    /// Cuts the rows to the page, and returns them with the token of the next page.
    pub(crate) fn cut_to_page_with_next_token<T>(
        &self,
        rows: Vec<T>,
        id_of_row: impl FnOnce(&T) -> Uuid,
    ) -> (Vec<T>, String) {
        let key = |last: &T| id_of_row(last).to_string();
        self.tokens.cut_page(rows, self.fetch_limit - 1, key)
    }
}
