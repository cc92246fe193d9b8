//! Converts the event log to and from proto.

pub(crate) mod webhooks;

use std::io;

use pbjson_types::Struct;
use serde::Serialize;
use serde_json::{Map, Value};
use tongguan_api::gateway::v1 as pb;
use tongguan_rpc::{Invalid, PageToken, Violations, wire};
use tongguan_vocabulary::FieldFault;

use crate::events::domain::Event;
use crate::events::store::EventPage;

const MAX_KIND_PREFIX_CHARS: usize = 100;
const SHA256_CHARS: usize = 64;
const DEFAULT_PAGE_SIZE: u32 = 100;
const MAX_PAGE_SIZE: u32 = 1_000;

/// A request for a page of the log.
pub(crate) struct EventQuery {
    pub(crate) after: u64,
    /// The hash that the reader has of the event `after`; empty if it sent none.
    pub(crate) after_sha256: String,
    pub(crate) limit: u32,
    pub(crate) kind_prefix: String,
}

pub(crate) fn parse_list_request(request: pb::ListEventsRequest) -> Result<EventQuery, Invalid> {
    let size = request.page_size;
    let mut violations = Violations::default();
    violations.check((0..=1_000).contains(&size), "page_size", || {
        FieldFault::out_of_range(
            0,
            1_000,
            format!("is {size}; 1 to 1,000 are taken, 0 means 100"),
        )
    });
    let kind_prefix =
        violations.optional_text("kind_prefix", &request.kind_prefix, MAX_KIND_PREFIX_CHARS);
    let after_sha256 =
        violations.optional_text("after_sha256", &request.after_sha256, SHA256_CHARS);
    violations.finish()?;

    Ok(EventQuery {
        after: request.after,
        after_sha256: after_sha256.to_ascii_lowercase(),
        limit: PageToken::clamp_size(size, DEFAULT_PAGE_SIZE, MAX_PAGE_SIZE),
        kind_prefix,
    })
}

pub(crate) fn parse_watch_request(request: pb::WatchEventsRequest) -> Result<EventQuery, Invalid> {
    parse_list_request(pb::ListEventsRequest {
        after: request.after,
        after_sha256: request.after_sha256,
        page_size: 256,
        kind_prefix: request.kind_prefix,
    })
}

pub(crate) fn encode_page(
    page: EventPage,
    next_after_sha256: String,
    caller_may_see_vins: bool,
) -> pb::ListEventsResponse {
    let events = page
        .events
        .into_iter()
        .map(|logged| encode_event(logged, caller_may_see_vins));
    pb::ListEventsResponse {
        events: events.collect(),
        next_after: page.next_after,
        next_after_sha256,
        more: page.has_more,
        anchor_sequence: page.anchor.sequence,
        anchor_sha256: page.anchor.sha256,
    }
}

/// Converts an event, with a masked VIN if the reader may not see it.
pub(crate) fn encode_event(event: Event, reader_may_see_vins: bool) -> pb::Event {
    let event = if reader_may_see_vins {
        event
    } else {
        event.with_masked_vins()
    };
    pb::Event {
        sequence: event.sequence,
        id: event.id.to_string(),
        kind: event.kind,
        subject: event.subject,
        record_time: Some(wire::timestamp(event.at)),
        data: Some(json_object_to_proto_struct(event.data)),
        previous_sha256: event.previous,
        sha256: event.sha256,
    }
}

fn json_object_to_proto_struct(data: Map<String, Value>) -> Struct {
    serde_json::from_value(Value::Object(data)).unwrap_or_default()
}

/// Writes a message whose only floating-point numbers are in the `data` of events. Protobuf's
/// `Struct` has no integers, so without this a version would be written as `3.0`.
pub(crate) fn write_events_as_json(message: &impl Serialize) -> serde_json::Result<String> {
    struct WholeNumbers;

    impl serde_json::ser::Formatter for WholeNumbers {
        fn write_f64<W: ?Sized + io::Write>(
            &mut self,
            writer: &mut W,
            value: f64,
        ) -> io::Result<()> {
            write!(writer, "{value}")
        }
    }

    let mut json = Vec::new();
    message.serialize(&mut serde_json::Serializer::with_formatter(
        &mut json,
        WholeNumbers,
    ))?;
    String::from_utf8(json).map_err(serde::ser::Error::custom)
}
