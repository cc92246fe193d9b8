//! The exporter's pages up to the decision: company, contracts, the cars, and what each car still needs.

mod car_documents;
mod car_grid;
mod car_order;
mod car_page;
mod car_table;
mod car_workbook;
mod cars;
mod clauses;
mod company;
mod company_code;
mod contract_page;
pub(super) mod contracts;
pub(super) mod dashboard;
mod details;
mod expiry;
mod filing;
pub(super) mod form_page;
mod history;
mod inspection;
mod loose_ends;
mod moves;
mod next_numbers;
mod next_steps;
pub(super) mod outcome;
mod paper_reports;
mod printout;
mod revocation;
mod scan_names;
mod scans;
pub(super) mod selection;
pub(super) mod steps;
mod submission;
mod take_on;
mod transfer;
mod vehicle;
mod vehicle_form;
mod vin;

use crate::routes::Routes;

pub(super) use details::fact_controls::build_fact_control;

pub(super) fn add_routes(routes: Routes) -> Routes {
    routes
        .get(company::show_form)
        .post(company::save)
        .get(company_code::show_form)
        .post(company_code::correct)
        .get(next_numbers::show_form)
        .post(next_numbers::confirm)
        .get(contracts::show_list)
        .get(contracts::show_new_form)
        .post(contracts::create)
        .get(contracts::show_edit_form)
        .post(contracts::update)
        .get(contract_page::show)
        .get(clauses::show_company_form)
        .post(clauses::save_for_company)
        .get(clauses::show_contract_form)
        .post(clauses::save_for_contract)
        .get(contracts::show_import)
        .get(take_on::show_list_rows_to_add)
        .post(take_on::add_list_rows_to_contract)
        .get(cars::show_list)
        .get(next_steps::show)
        .get(car_workbook::download)
        .get(filing::show_form)
        .post(filing::file_documents)
        .get(vehicle::show_new_form)
        .post(vehicle::add_car)
        .get(details::show_form)
        .post(details::save)
        .get(inspection::show_form)
        .post(inspection::request_inspections)
        .get(paper_reports::show_form)
        .post(paper_reports::save)
        .get(scans::show_report_upload)
        .get(scans::show_scan_upload)
        .get(scans::show_letter_upload)
        .post(scans::receive_files)
        .post(scans::storing::store_one)
        .post(scans::attach_files)
        .get(submission::show_form)
        .post(submission::submit_cars)
        .get(expiry::show_question)
        .post(expiry::renew_cars)
        .get(moves::show_form)
        .post(moves::move_cars)
        .get(vin::show_form)
        .post(vin::correct)
        .post(car_documents::confirm_document)
        .post(car_documents::remove_document)
        .get(car_page::show_car)
        .get(printout::show_form)
        .post(printout::attach_printout)
        .get(vehicle::show_edit_form)
        .post(vehicle::save_changes)
}
