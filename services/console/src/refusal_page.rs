//! The page for a request that the console never answered, because the server was overloaded or the answer took too long.

use askama::Template;
use http::{HeaderMap, Method, StatusCode};
use tongguan_language::Language;

use crate::address;
use crate::browser_request::preferred_language;
use crate::texts::text;

#[derive(Template)]
#[template(path = "refusal.html")]
struct RefusalPage {
    language: Language,
    title: &'static str,
}

/// Writes the page for a request that the listener refused with this status. It calls no service.
pub fn render_refusal_page(method: &Method, headers: &HeaderMap, status: StatusCode) -> String {
    let language = preferred_language(headers);
    let title = if status == StatusCode::TOO_MANY_REQUESTS {
        text!(language, "console-busy")
    } else if method.is_safe() {
        text!(language, "console-unavailable")
    } else {
        text!(language, "console-outcome-unknown")
    };

    RefusalPage { language, title }
        .render()
        .unwrap_or_else(|_| title.to_owned())
}

#[cfg(test)]
mod tests {
    use http::header::ACCEPT_LANGUAGE;

    use super::*;

    #[test]
    fn unanswered_form_warns_in_the_readers_language_that_it_may_have_worked() {
        let headers = HeaderMap::from_iter([(ACCEPT_LANGUAGE, "zh-CN".parse().unwrap())]);

        let page = render_refusal_page(&Method::POST, &headers, StatusCode::GATEWAY_TIMEOUT);

        assert!(
            page.contains(text!(Language::Chinese, "console-outcome-unknown")),
            "{page}"
        );
    }
}
