//! The pages of officers who decide on applications and supervise exporters, and the exporter's record of their visits.

mod application;
mod application_row;
mod chart;
mod exits;
mod measures;
mod monthly_report;
mod reasoned_step;
mod selection;
mod settlements;
mod supervision;
mod timeline;
mod visits;

pub(super) use application::show_application;
pub(super) use application_row::describe_change;
pub(super) use measures::Measures;
pub(super) use timeline::Timeline;

use crate::routes::Routes;

pub(super) fn add_routes(routes: Routes) -> Routes {
    routes
        .get_and_post(measures::return_batch)
        .get_and_post(measures::refuse_car)
        .get_and_post(measures::drop_proposal)
        .get_and_post(measures::revoke_certificate)
        .get_and_post(measures::bar_car)
        .get_and_post(measures::lift_bar)
        .get_and_post(measures::lift_stop)
        .get_and_post(settlements::settle_entry)
        .get_and_post(settlements::reopen_entry)
        .get_and_post(settlements::dismiss_findings)
        .get_and_post(exits::correct_exit)
        .get_and_post(exits::take_back_exit)
        .get_and_post(exits::take_back_arrival)
        .get(supervision::show_supervision)
        .get(monthly_report::download_monthly_report)
        .get(visits::show_visits)
}
