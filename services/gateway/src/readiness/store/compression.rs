//! Packs the rows of a block into one compressed value.

use tongguan_storage::{Error, Result};

/// Compression level. Higher levels take too much time for the bytes that they save.
const COMPRESSION_LEVEL: i32 = 1;
/// Size in bytes of the length before each row.
const LENGTH_PREFIX_BYTES: usize = 4;

/// Writes each row after its length, and compresses the whole.
pub(crate) fn compress_rows<'a>(rows: impl Iterator<Item = &'a [u8]> + Clone) -> Result<Vec<u8>> {
    let size = rows
        .clone()
        .map(|row| LENGTH_PREFIX_BYTES + row.len())
        .sum();
    let mut uncompressed = Vec::with_capacity(size);
    for row in rows {
        let length = u32::try_from(row.len()).map_err(|error| corrupt_block_error(&error))?;
        uncompressed.extend_from_slice(&length.to_le_bytes());
        uncompressed.extend_from_slice(row);
    }
    zstd::bulk::compress(&uncompressed, COMPRESSION_LEVEL)
        .map_err(|error| corrupt_block_error(&error))
}

/// Reverses [`compress_rows`].
pub(crate) fn decompress_rows(compressed: &[u8]) -> Result<Vec<Vec<u8>>> {
    let uncompressed = zstd::decode_all(compressed).map_err(|error| corrupt_block_error(&error))?;

    let mut rest = uncompressed.as_slice();
    let mut rows = Vec::new();
    while let Some((prefix, after_prefix)) = rest.split_first_chunk::<LENGTH_PREFIX_BYTES>() {
        let length = u32::from_le_bytes(*prefix) as usize;
        let (row, after_row) = after_prefix
            .split_at_checked(length)
            .ok_or_else(|| corrupt_block_error(&"a row is cut off"))?;
        rows.push(row.to_vec());
        rest = after_row;
    }
    Ok(rows)
}

fn corrupt_block_error(reason: &impl ToString) -> Error {
    Error::corrupt("readiness_blocks", reason.to_string())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn compressed_rows_round_trip_and_truncated_data_is_an_error() {
        let rows: Vec<Vec<u8>> = (0..300_u32)
            .map(|number| vec![number as u8; number as usize])
            .collect();

        let packed = compress_rows(rows.iter().map(Vec::as_slice)).unwrap();

        assert!(packed.len() < 10_000, "{} bytes", packed.len());
        assert_eq!(decompress_rows(&packed).unwrap(), rows);
        assert!(decompress_rows(&packed[..packed.len() / 2]).is_err());
    }
}
