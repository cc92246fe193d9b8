//! The answered cars of a list, kept encoded: in memory, or in a temporary file if they are many.

use std::io::{self, Read as _, Seek as _, SeekFrom, Write as _};
use std::sync::{Mutex, PoisonError};

use prost::Message as _;
use tempfile::SpooledTempFile;
use tongguan_answer::{AnswerOrder, AnswerRank, CarAnswer};

/// A row of a list with its answer.
#[derive(Debug, Clone, PartialEq)]
pub struct AnsweredCar {
    /// The line of the file, from 1.
    pub line: u64,
    /// The user's own reference for the car.
    pub key: String,
    /// Its title, or its make and model.
    pub name: String,
    /// The cells as the user wrote them.
    pub cells: Vec<String>,
    /// Cells that were left out or are doubtful.
    pub notes: Vec<String>,
    /// Facts that no cell states by itself, each with its origin.
    pub derived: Vec<String>,
    /// The answer in words, or the reason why the row has none.
    pub answer: Result<CarAnswer, String>,
}

impl AnsweredCar {
    /// The car's place in a list, by its best market.
    pub fn rank(&self, order: AnswerOrder) -> AnswerRank {
        match &self.answer {
            Ok(answer) => order.key(answer, &answer.markets),
            Err(_) => AnswerRank::LAST,
        }
    }
}

/// An [`AnsweredCar`] as it is kept. It never outlives the process, so its fields may change.
#[derive(prost::Message)]
struct KeptCar {
    #[prost(uint64)]
    line: u64,
    #[prost(string)]
    key: String,
    #[prost(string)]
    name: String,
    #[prost(string, repeated)]
    cells: Vec<String>,
    #[prost(string, repeated)]
    notes: Vec<String>,
    #[prost(string, repeated)]
    derived: Vec<String>,
    #[prost(message, optional)]
    answer: Option<CarAnswer>,
    #[prost(string)]
    refusal: String,
}

impl From<AnsweredCar> for KeptCar {
    fn from(car: AnsweredCar) -> Self {
        Self {
            line: car.line,
            key: car.key,
            name: car.name,
            cells: car.cells,
            notes: car.notes,
            derived: car.derived,
            refusal: car.answer.as_ref().err().cloned().unwrap_or_default(),
            answer: car.answer.ok(),
        }
    }
}

/// Where the bytes of a car are.
#[derive(Debug, Clone, Copy)]
struct Position {
    start: u64,
    length: usize,
}

/// The cars of a list.
#[derive(Debug)]
pub struct AnsweredCars {
    bytes: Mutex<SpooledTempFile>,
    positions: Vec<Position>,
}

impl AnsweredCars {
    /// Above this many bytes, the cars go to a temporary file.
    pub fn with_memory_limit(max_bytes: usize) -> Self {
        Self {
            bytes: Mutex::new(SpooledTempFile::new(max_bytes)),
            positions: Vec::new(),
        }
    }

    /// Adds a car at the end.
    pub fn push(&mut self, car: AnsweredCar) -> io::Result<()> {
        let encoded = KeptCar::from(car).encode_to_vec();
        let bytes = self.bytes.get_mut().unwrap_or_else(PoisonError::into_inner);
        let start = bytes.seek(SeekFrom::End(0))?;
        bytes.write_all(&encoded)?;
        self.positions.push(Position {
            start,
            length: encoded.len(),
        });
        Ok(())
    }

    /// Sorts the cars. Those of equal rank keep their order.
    pub fn sort(&mut self, order: AnswerOrder) -> io::Result<()> {
        let ranks = self
            .read_all()
            .map(|car| Ok(car?.rank(order)))
            .collect::<io::Result<Vec<_>>>()?;
        self.positions = sort_indexes(&ranks)
            .into_iter()
            .map(|index| self.positions[index])
            .collect();
        Ok(())
    }

    /// Decodes one car after the other.
    pub fn read_all(&self) -> impl Iterator<Item = io::Result<AnsweredCar>> {
        (0..self.count()).map(|index| self.read(index))
    }

    pub(crate) fn read(&self, index: usize) -> io::Result<AnsweredCar> {
        let kept = KeptCar::decode(self.read_bytes(self.positions[index])?.as_slice())?;
        Ok(AnsweredCar {
            line: kept.line,
            key: kept.key,
            name: kept.name,
            cells: kept.cells,
            notes: kept.notes,
            derived: kept.derived,
            answer: kept.answer.ok_or(kept.refusal),
        })
    }

    fn read_bytes(&self, position: Position) -> io::Result<Vec<u8>> {
        let mut encoded = vec![0; position.length];
        let mut bytes = self.bytes.lock().unwrap_or_else(PoisonError::into_inner);
        bytes.seek(SeekFrom::Start(position.start))?;
        bytes.read_exact(&mut encoded)?;
        Ok(encoded)
    }

    pub(crate) fn count(&self) -> usize {
        self.positions.len()
    }

    pub(crate) fn is_on_disk(&self) -> bool {
        self.bytes
            .lock()
            .unwrap_or_else(PoisonError::into_inner)
            .is_rolled()
    }
}

/// The indexes of these ranks, the best first.
pub(crate) fn sort_indexes(ranks: &[AnswerRank]) -> Vec<usize> {
    let mut indexes: Vec<usize> = (0..ranks.len()).collect();
    indexes.sort_by_key(|index| &ranks[*index]);
    indexes
}

/// The bytes of answers that stay in memory: those of about 2,000 cars in five markets. All stay there on a machine that
/// allows no temporary files.
pub fn find_memory_limit() -> usize {
    const MAX_BYTES: usize = 16 << 20;
    tempfile::tempfile().map_or(usize::MAX, |_| MAX_BYTES)
}
