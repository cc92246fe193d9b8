//! Decides which traces are recorded.

use opentelemetry::trace::{Link, SpanKind, TraceContextExt as _, TraceId};
use opentelemetry::{Context, KeyValue};
use opentelemetry_sdk::trace::{Sampler, SamplingResult, ShouldSample};

use crate::Error;

/// One of OpenTelemetry's samplers. Those that record a share also record a trace that links to a recorded one, or whose root
/// has the OpenTracing label `sampling.priority`.
#[derive(Debug, Clone)]
pub(crate) struct TraceSampler {
    root: Sampler,
    /// True if the decision of a calling process takes precedence.
    follows_caller: bool,
}

impl TraceSampler {
    /// `name` is a value of `OTEL_TRACES_SAMPLER`.
    pub(crate) fn new(name: &str, share: f64) -> Result<Self, Error> {
        if !(0.0..=1.0).contains(&share) {
            return Err(Error::Sample(share));
        }

        let name = name.to_ascii_lowercase();
        let root_name = name.strip_prefix("parentbased_");
        let root = match root_name.unwrap_or(&name) {
            "always_on" => Sampler::AlwaysOn,
            "always_off" => Sampler::AlwaysOff,
            "traceidratio" | "" => Sampler::TraceIdRatioBased(share),
            _ => return Err(Error::Sampler(name)),
        };
        Ok(Self {
            root,
            follows_caller: root_name.is_some() || name.is_empty(),
        })
    }
}

impl ShouldSample for TraceSampler {
    fn should_sample(
        &self,
        parent: Option<&Context>,
        trace: TraceId,
        name: &str,
        kind: &SpanKind,
        labels: &[KeyValue],
        links: &[Link],
    ) -> SamplingResult {
        let inherited_decision = parent.and_then(|context| {
            let span = context.span();
            let parent = span.span_context();
            (parent.is_valid() && (self.follows_caller || !parent.is_remote()))
                .then(|| parent.is_sampled())
        });
        let is_wanted = || {
            labels
                .iter()
                .any(|label| label.key.as_str() == "sampling.priority")
                || links.iter().any(|link| link.span_context.is_sampled())
        };

        let sampler = match (inherited_decision, &self.root) {
            (Some(true), _) => &Sampler::AlwaysOn,
            (Some(false), _) => &Sampler::AlwaysOff,
            (None, Sampler::TraceIdRatioBased(_)) if is_wanted() => &Sampler::AlwaysOn,
            (None, root) => root,
        };
        sampler.should_sample(parent, trace, name, kind, labels, links)
    }
}

#[cfg(test)]
mod tests {
    use opentelemetry::trace::{SpanContext, TraceFlags, TraceState};
    use opentelemetry_sdk::trace::SamplingDecision;

    use super::*;

    #[test]
    fn sampler_decides_about_roots_callers_and_links() {
        let recorded = SpanContext::new(
            7.into(),
            9.into(),
            TraceFlags::SAMPLED,
            true,
            TraceState::NONE,
        );
        let caller = Context::new().with_remote_span_context(recorded.clone());
        let link = [Link::with_context(recorded)];

        for (name, expected) in [
            ("always_on", [true, true, true]),
            ("always_off", [false, false, false]),
            ("parentbased_always_off", [false, true, false]),
            ("traceidratio", [false, false, true]),
            ("parentbased_traceidratio", [false, true, true]),
        ] {
            let sampler = TraceSampler::new(name, 0.0).unwrap();

            let decisions =
                [(None, &[][..]), (Some(&caller), &[]), (None, &link)].map(|(parent, links)| {
                    let result = sampler.should_sample(
                        parent,
                        7.into(),
                        "span",
                        &SpanKind::Internal,
                        &[],
                        links,
                    );
                    result.decision == SamplingDecision::RecordAndSample
                });

            assert_eq!(decisions, expected, "{name}");
        }
    }
}
