//! Upload of a car list: the gateway reads the file and checks its cars as a job.

use askama::Template;
use axum::body::Body;
use http::StatusCode;
use tongguan_api::gateway::v1::{ListOption, ReadinessJob};

use super::columns::{self, UploadedList};
use super::exporter::contracts::is_exchange_rate;
use super::home::MAX_MARKETS_PER_REQUEST;
use super::list_settings::ListSettings;
use super::prices::{self, CostSheetFile};
use super::{Page, PageContext, validate_id};
use crate::address;
use crate::api::{ApiError, ApiRefusal, field_error, refusal_error};
use crate::controls::{Control, Input};
use crate::form::{self, File, MultipartForm};
use crate::page::{Layout, redirect_to, render_page};
use crate::pages::small_forms::SmallForm;
use crate::recent_lists::{self, RecentList};
use crate::texts::text;

/// How a list was understood, or why it was refused, with a form to send it again.
#[derive(Template)]
#[template(path = "read.html")]
struct UploadResultPage {
    layout: Layout,
    /// Empty if the list was refused.
    job: String,
    cars: usize,
    notes: Vec<String>,
    /// Why the list was refused.
    problems: Vec<String>,
    proposals: Vec<ListOption>,
    markets: Vec<String>,
    settings: ListSettings,
    costs: CostSheetFile,
    confirms_columns: bool,
}

impl UploadResultPage {
    fn apply_proposed_settings(&mut self, proposals: Vec<ListOption>) {
        for proposal in &proposals {
            self.settings.add_option(proposal);
        }
        self.proposals = proposals;
    }
}

/// Starts the check of an uploaded list of cars. Then shows how its columns were read if the user asked for that, or the
/// gateway's notes if it has any, or else the answers.
pub(super) async fn receive_list(_: address::Lists, context: PageContext, body: Body) -> Page {
    let locale = &context.request.locale();
    let mut form = form::read_multipart(&context.request, body, form::MAX_UPLOAD_BYTES).await?;
    if !form
        .field("rates")
        .split([' ', ';'])
        .map(|rate| rate.trim_end_matches(','))
        .all(|rate| rate.is_empty() || is_exchange_rate(&rate.to_uppercase()))
    {
        return ask_for_rates_again(&context, &form);
    }

    let costs = CostSheetFile::take_from(&mut form, locale.language)?;

    let corrections = columns::read_column_corrections(&form);
    let is_confirmed =
        corrections.is_empty() && form.files.is_empty() && form.field("again").is_empty();
    if is_confirmed && !form.field("job").is_empty() {
        return show_results(&context, validate_id(form.field("job"))?, &costs).await;
    }

    let carried_file = columns::decode_embedded_list_file(&form);
    let Some(file) = form.files.last().or(carried_file.as_ref()) else {
        return Err(refusal_error(
            400,
            text!(locale.language, "console-list-missing"),
        ));
    };

    let mut page = UploadResultPage {
        layout: context.layout("home"),
        job: String::new(),
        cars: 0,
        notes: Vec::new(),
        problems: Vec::new(),
        proposals: Vec::new(),
        markets: form.all("market").map(str::to_owned).collect(),
        settings: ListSettings::from_form(&form),
        confirms_columns: !form.field("confirm").is_empty(),
        costs,
    };
    for correction in &corrections {
        page.settings.add_option(correction);
    }
    if page.markets.len() > MAX_MARKETS_PER_REQUEST {
        return Err(refusal_error(
            400,
            text!(locale.language, "console-too-many-markets"),
        ));
    }

    let job = match start_job(&context, file, &page.markets, &page.settings).await {
        Ok(job) => job,
        Err(ApiError::Refused(refusal)) if refusal.status == 400 => {
            return Ok(show_refusal(page, &refusal));
        }
        Err(error) => return Err(error),
    };
    job.name
        .trim_start_matches("readinessJobs/")
        .clone_into(&mut page.job);
    page.cars = job.rows as usize;
    let file_report = job.list.unwrap_or_default();

    // A user who corrects and confirms the columns goes straight to the answers.
    let earlier_job = form.field("job");
    let is_corrected = !earlier_job.is_empty() && form.field("again").is_empty();

    let has_offer = file_report
        .proposals
        .iter()
        .any(|proposal| columns::Offer::new(proposal, locale.language).is_some());
    let mut response = if is_corrected {
        show_results(&context, &page.job, &page.costs).await?
    } else if page.confirms_columns || has_offer {
        let read_list = UploadedList {
            job: &page.job,
            cars: page.cars,
            list: file_report,
            file,
            markets: &page.markets,
            settings: &page.settings,
            costs: &page.costs,
        };
        columns::show_columns(&context, read_list).await?
    } else if file_report.notes.is_empty() && file_report.proposals.is_empty() {
        show_results(&context, &page.job, &page.costs).await?
    } else {
        page.layout = page.layout.returning_to(address::List(&page.job));
        page.notes = file_report.notes;
        page.apply_proposed_settings(file_report.proposals);
        render_page(&page)
    };
    let list = RecentList {
        job: page.job,
        name: file.name.clone(),
        cars: page.cars,
        day: context.user.today.clone(),
    };
    recent_lists::add_to_cookie(&context, &mut response, list, earlier_job);
    Ok(response)
}

/// Leads to the answers of a job, or shows its prices if the user chose a cost sheet.
async fn show_results(context: &PageContext, job: &str, costs: &CostSheetFile) -> Page {
    if costs.is_empty() {
        return Ok(redirect_to(address::List(job)));
    }
    prices::show_prices(context, job, costs.clone(), 0).await
}

/// Sends the file to the gateway. The same form, sent twice, starts one job.
async fn start_job(
    context: &PageContext,
    file: &File,
    markets: &[String],
    settings: &ListSettings,
) -> Result<ReadinessJob, ApiError> {
    let markets = markets.join(",");
    let name = form::shorten_file_name(&file.name);
    let mut parameters = vec![
        ("markets", markets.as_str()),
        ("language", context.request.language.code()),
        ("name", name.as_str()),
    ];
    parameters.extend(settings.parameters());

    context
        .gateway
        .check_list(&parameters, file.bytes.clone(), &context.form_id()?)
        .await
        .map_err(ApiError::for_change)
}

/// Shows why a list was refused, with the settings that the gateway proposes for another try.
fn show_refusal(mut page: UploadResultPage, refusal: &ApiRefusal) -> http::Response<Body> {
    let proposed = refusal.metadata.get("query").map_or("", String::as_str);
    let proposals = form_urlencoded::parse(proposed.as_bytes()).map(|(name, value)| ListOption {
        name: name.into_owned(),
        value: value.into_owned(),
        reason: String::new(),
    });
    page.apply_proposed_settings(proposals.collect());

    page.problems = page.layout.locale.list_file_faults(refusal);

    let mut response = render_page(&page);
    *response.status_mut() = StatusCode::BAD_REQUEST;
    response
}

fn ask_for_rates_again(context: &PageContext, form: &MultipartForm) -> Page {
    let language = context.request.language;
    let controls = [
        Control::new(Input::Code, "rates", text!(language, "exporter-rates")),
        Control::file("list", text!(language, "console-list-file")),
        Control::new(Input::File, "costs", text!(language, "costs-file-optional")),
    ];

    SmallForm::new(text!(language, "console-list-submit"), controls).show_error(
        context,
        form.fields(),
        field_error("rates", text!(language, "exporter-rates-invalid")),
    )
}
