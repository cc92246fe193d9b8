//! Forms that are a part of a larger page. A refused one comes back by itself, with its values and with each fault at its field.

pub(super) mod fields;

use axum::extract::Request;
use axum::middleware::Next;
use axum::response::Response;
use http::StatusCode;

use crate::address::safe_redirect_target;
use crate::api::{ApiError, ApiRefusal};
use crate::browser_request::PAGE_FIELD;
use crate::controls::{Control, Form};
use crate::pages::exporter::form_page::{FormPage, Link};
use crate::pages::{Page, PageContext};
use crate::texts::text;

/// Lists the fields that a person fills in.
pub(crate) type DescribeForm = fn(&PageContext) -> SmallForm;

pub(crate) struct SmallForm {
    /// Names the page and its button.
    action: &'static str,
    controls: Vec<Control>,
}

impl SmallForm {
    pub(super) fn new(action: &'static str, controls: impl IntoIterator<Item = Control>) -> Self {
        Self {
            action,
            controls: controls.into_iter().collect(),
        }
    }

    /// Shows a refused form again, with the fields that it sent. Any other error is passed on.
    pub(super) fn show_error(
        self,
        context: &PageContext,
        fields: &[(String, String)],
        error: ApiError,
    ) -> Page {
        Ok(self.show_again(context, fields, error.into_refusal()?))
    }

    fn show_again(
        self,
        context: &PageContext,
        fields: &[(String, String)],
        refusal: ApiRefusal,
    ) -> Response {
        let request = &context.request;
        let status = StatusCode::from_u16(refusal.status).unwrap_or(StatusCode::BAD_REQUEST);
        let is_hidden = |name: &str| {
            !["request", PAGE_FIELD].contains(&name)
                && self.controls.iter().all(|control| control.name != name)
        };
        let hidden = fields
            .iter()
            .filter(|(name, _)| is_hidden(name))
            .map(|(name, value)| (name.clone().into(), value.clone()))
            .collect();

        let mut form = Form::new(request.language).section("", self.controls);
        form.read_submitted_fields(fields);
        form.show_refusal(refusal);

        // The handler of a form with a file reads some of its fields from the address.
        let mut target = safe_redirect_target(&request.path);
        if form.has_file() {
            form.notices
                .push(text!(request.language, "exporter-form-choose-file-again").to_owned());
            target = target
                .with_cars(request.all("case"))
                .with_query(&["batch", "request"].map(|name| (name, request.field(name))));
        }

        let mut page = FormPage::new(context, "", self.action, form, self.action);
        page.path = target.to_string();
        page.hidden = hidden;
        page.links.push(Link::new(
            safe_redirect_target(&request.return_path),
            text!(request.language, "exporter-form-back"),
        ));

        let mut response = page.into_response();
        *response.status_mut() = status;
        response
    }
}

/// Runs a handler, and shows its form again if it ends with a refusal. A form without fields has nothing to correct.
pub(crate) async fn keep_refused_form(
    describe: DescribeForm,
    request: Request,
    next: Next,
) -> Response {
    let context = request.extensions().get::<PageContext>().cloned();
    let response = next.run(request).await;

    if let (Some(context), Some(ApiError::Refused(refusal))) =
        (context, response.extensions().get())
    {
        let form = describe(&context);
        let was_filled_in = form
            .controls
            .iter()
            .any(|control| context.request.all(&control.name).next().is_some());
        if was_filled_in && refusal.status != 404 {
            return form.show_again(&context, &context.request.fields, refusal.clone());
        }
    }
    response
}
