//! Converts issued papers and their requests from and to protobuf.

use tongguan_api::clearance::v1 as pb;
use tongguan_papers::Kind;
use tongguan_rpc::{Invalid, Violations, wire};
use tongguan_vocabulary::FieldFault;

use super::{
    check_contract_fits_kind, decode_language, decode_print_number, decode_selection,
    decode_selection_or_contract, encode_change, encode_ids, find_format,
};
use crate::domain::papers::PrintedPaper;
use crate::domain::papers::history::IssuedPaper;
use crate::domain::trade::kept_terms::BUYER_NAME;
use crate::papers::service::issued::{DownloadRequest, IssueRequest};
use crate::papers::service::list::IssuedView;
use crate::wire::{encode_day, text_or_empty};

pub(crate) fn decode_issue_request(
    request: &pb::IssuePaperRequest,
) -> Result<IssueRequest, Invalid> {
    let mut violations = Violations::default();
    if request.paper_id.is_empty() {
        let selection = decode_selection_or_contract(
            &mut violations,
            &request.batch_id,
            &request.case_ids,
            &request.contract_id,
        );
        check_contract_fits_kind(&mut violations, &request.contract_id, &request.kind);
        let kind = decode_kind(&mut violations, &request.kind);
        return violations.finish_with(kind.map(|kind| IssueRequest::New { kind, selection }));
    }

    let names_cars = !request.batch_id.is_empty() || !request.case_ids.is_empty();
    let revision = IssueRequest::Revision {
        paper_id: decode_print_number(&mut violations, "paper_id", &request.paper_id),
        selection: names_cars
            .then(|| decode_selection(&mut violations, &request.batch_id, &request.case_ids)),
    };
    violations.finish_with(Some(revision))
}

/// Returns the id of the paper, and the reason.
pub(crate) fn decode_void_request(
    request: &pb::VoidPaperRequest,
) -> Result<(String, String), Invalid> {
    let mut violations = Violations::default();
    let paper_id = decode_print_number(&mut violations, "paper_id", &request.paper_id);
    let reason = violations.text("reason", &request.reason, 200);
    violations.finish_with(Some((paper_id, reason)))
}

pub(crate) fn decode_kind_filter(name: &str) -> Result<Option<Kind>, Invalid> {
    if name.is_empty() {
        return Ok(None);
    }
    let mut violations = Violations::default();
    let kind = decode_kind(&mut violations, name);
    violations.finish_with(Some(kind))
}

pub(crate) fn decode_download_request(
    request: &pb::DownloadIssuedPaperRequest,
) -> Result<DownloadRequest, Invalid> {
    let mut violations = Violations::default();
    let print_number = decode_print_number(&mut violations, "print_number", &request.print_number);
    let language = decode_language(&mut violations, &request.language);
    let format = find_format(&request.format);
    violations.check(format.is_some(), "format", || {
        FieldFault::not_one_of(&["pdf", "xlsx"])
    });
    violations.finish_with(format.map(|format| DownloadRequest {
        print_number,
        format,
        language,
    }))
}

fn decode_kind(violations: &mut Violations, name: &str) -> Option<Kind> {
    let kind = Kind::from_name(name).filter(|kind| kind.is_issuable());
    violations.check(kind.is_some(), "kind", || {
        FieldFault::not_one_of(&[
            "invoice",
            "proforma-invoice",
            "packing-list",
            "sales-contract",
        ])
    });
    kind
}

pub(crate) fn encode_view(view: &IssuedView) -> pb::IssuedPaper {
    pb::IssuedPaper {
        changes: view.changes.iter().map(encode_change).collect(),
        case_ids: encode_ids(&view.remaining_cars),
        ..encode_paper(&view.paper)
    }
}

pub(crate) fn encode_paper(paper: &IssuedPaper) -> pb::IssuedPaper {
    let mut revisions: Vec<_> = paper
        .prints
        .iter()
        .map(|stored| encode_revision(paper, &stored.print))
        .collect();
    revisions.dedup_by_key(|revision| revision.revision);

    pb::IssuedPaper {
        paper_id: paper.id().to_owned(),
        kind: paper.kind.to_string(),
        contract_id: text_or_empty(paper.latest.contract),
        paper_number: paper.mark.number.clone(),
        revisions,
        void_time: paper.marks.voided_at.map(wire::timestamp),
        void_reason: paper.marks.void_reason.clone(),
        erased: paper.marks.is_erased,
        changes: Vec::new(),
        case_ids: Vec::new(),
    }
}

fn encode_revision(paper: &IssuedPaper, print: &PrintedPaper) -> pb::PaperRevision {
    let scanned = paper.find_scanned_print(print.revision());
    pb::PaperRevision {
        revision: print.revision(),
        print_number: print.number.clone(),
        date: encode_day(Some(print.date)),
        vins: print.vins().map(str::to_owned).collect(),
        buyer_id: text_or_empty(print.buyers().first()),
        buyer_name: print.shared_value(BUYER_NAME),
        total: print.shared_value("total.price"),
        currency: print.shared_value("contract.currency"),
        scanned_print_number: text_or_empty(scanned.map(|stored| &stored.print.number)),
    }
}
