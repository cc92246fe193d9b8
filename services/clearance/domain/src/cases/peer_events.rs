//! Events that other services send after a decision, and the cases that they affect.

/// An event stream that this service follows.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub enum PeerEventStream {
    /// Events of vehicles in the registry.
    Vehicles,
    /// Events of inspections and inspection bodies.
    Inspections,
    /// New answers of the sources of repair records.
    Answers,
}

impl PeerEventStream {
    /// All streams.
    pub const ALL: [Self; 3] = [Self::Vehicles, Self::Inspections, Self::Answers];

    /// Name of the stream.
    pub const fn name(self) -> &'static str {
        match self {
            Self::Vehicles => "vehicles",
            Self::Inspections => "inspections",
            Self::Answers => "answers",
        }
    }

    /// Name of the service that has the stream.
    pub const fn service(self) -> &'static str {
        match self {
            Self::Vehicles => "registry",
            Self::Inspections => "inspection",
            Self::Answers => "maintenance",
        }
    }
}

/// The cases that an event affects.
#[derive(Debug, Clone, PartialEq, Eq, Hash)]
pub enum AffectedCases {
    /// Cases of this VIN.
    Vin(String),
    /// Cases for this destination.
    Destination(String),
    /// Cases of this exporter.
    Exporter(String),
    /// Every case of the tenant.
    All,
}
