//! Maps a stream of items on all cores, in their order and in bounded memory.

use std::num::NonZero;
use std::sync::mpsc::sync_channel;
use std::thread;

/// Reads `items` on this thread, maps them in chunks on all cores, and hands each result to `consume` in the order of the
/// items. The first error of `consume` stops all of it.
pub(super) fn map_in_order<T: Send, R: Send, E: Send>(
    items: impl Iterator<Item = T>,
    chunk_size: usize,
    map: impl Fn(T) -> R + Sync,
    consume: impl FnMut(R) -> Result<(), E> + Send,
) -> Result<(), E> {
    /// A list yields a thousand rows at once, and then pauses to read the next ones.
    const WAITING_ITEMS: usize = 1_000;
    const WAITING_RESULT_CHUNKS: usize = 4;

    let workers = thread::available_parallelism().map_or(1, NonZero::get);
    let map = &map;
    thread::scope(|scope| {
        let start_worker = |_| {
            let (input, chunks) =
                sync_channel::<Vec<T>>(WAITING_ITEMS.div_ceil(workers * chunk_size));
            let (results, output) = sync_channel::<Vec<R>>(WAITING_RESULT_CHUNKS);
            scope.spawn(move || {
                chunks
                    .into_iter()
                    .try_for_each(|chunk| results.send(chunk.into_iter().map(map).collect()))
            });
            (input, output)
        };
        let (inputs, outputs): (Vec<_>, Vec<_>) = (0..workers).map(start_worker).unzip();

        // The workers get their chunks in turn, and are read in the same turn. That keeps the order.
        let consumer = scope.spawn(move || {
            outputs
                .iter()
                .cycle()
                .map_while(|output| output.recv().ok())
                .flatten()
                .try_for_each(consume)
        });
        let mut items = items.fuse();
        for input in inputs.iter().cycle() {
            let chunk: Vec<T> = items.by_ref().take(chunk_size).collect();
            if chunk.is_empty() || input.send(chunk).is_err() {
                break;
            }
        }
        drop(inputs);

        consumer
            .join()
            .unwrap_or_else(|panic| std::panic::resume_unwind(panic))
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn results_keep_the_order_of_the_items() {
        let mut results = Vec::new();

        let outcome = map_in_order(
            0..5_003,
            7,
            |number| number + 1,
            |number| {
                results.push(number);
                Ok::<_, ()>(())
            },
        );

        assert_eq!(outcome, Ok(()));
        assert!(results.into_iter().eq(1..=5_003));
    }

    #[test]
    fn first_error_stops_an_endless_stream() {
        let refuse_large = |number| if number < 100 { Ok(()) } else { Err(number) };

        assert_eq!(
            map_in_order(0_u64.., 7, |number| number, refuse_large),
            Err(100)
        );
    }
}
