//! Adds the id of its trace to each line on standard error.

use std::fmt;

use opentelemetry::Context;
use opentelemetry::trace::{TraceContextExt as _, TraceId};
use tracing::Event;
use tracing_subscriber::Registry;
use tracing_subscriber::fmt::format::Writer;
use tracing_subscriber::fmt::{FmtContext, FormatEvent, FormatFields};

/// A format of log lines, with the field `trace_id` at the end of each line that a trace caused.
pub(crate) enum WithTraceId<F> {
    Json(F),
    Text(F),
}

impl<N, F> FormatEvent<Registry, N> for WithTraceId<F>
where
    N: for<'a> FormatFields<'a> + 'static,
    F: FormatEvent<Registry, N>,
{
    fn format_event(
        &self,
        context: &FmtContext<'_, Registry, N>,
        mut writer: Writer<'_>,
        event: &Event<'_>,
    ) -> fmt::Result {
        let (Self::Json(format) | Self::Text(format)) = self;
        let trace_id = Context::map_current(|current| current.span().span_context().trace_id());
        if trace_id == TraceId::INVALID {
            return format.format_event(context, writer, event);
        }

        let mut line = String::new();
        format.format_event(context, Writer::new(&mut line), event)?;
        let line = line.trim_end();
        match (self, line.strip_suffix('}')) {
            (Self::Json(_), Some(fields)) => {
                writeln!(writer, r#"{fields},"trace_id":"{trace_id}"}}"#)
            }
            _ => writeln!(writer, "{line} trace_id={trace_id}"),
        }
    }
}
