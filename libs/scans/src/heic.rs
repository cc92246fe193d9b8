//! Converts the photographs of iPhones, which few browsers show.

use std::time::Duration;

use crate::{Job, Program, RunError};

/// Converts a HEIC photograph to an upright JPEG. The converter reads only files, so both lie in a private folder meanwhile.
pub async fn convert_heic(
    converter: &Program,
    bytes: &[u8],
    timeout: Duration,
) -> Result<Vec<u8>, RunError> {
    #[cfg_attr(not(unix), expect(unused_mut, reason = "Windows inherits permissions"))]
    let mut builder = tempfile::Builder::new();
    #[cfg(unix)]
    builder.permissions(std::os::unix::fs::PermissionsExt::from_mode(0o700));
    let folder = builder.tempdir()?;
    let input = folder.path().join("from.heic");
    let output = folder.path().join("to.jpg");
    tokio::fs::write(&input, bytes).await?;

    converter
        .run(Job {
            arguments: &[&input.to_string_lossy(), &output.to_string_lossy()],
            input: &[],
            folder: Some(folder.path()),
            timeout,
        })
        .await?;

    // heif-convert numbers its output if the file has several pictures.
    let first_of_several = folder.path().join("to-1.jpg");
    Ok(tokio::fs::read(if output.exists() {
        output
    } else {
        first_of_several
    })
    .await?)
}

#[cfg(test)]
mod tests {
    use std::io::{Read as _, copy, pipe, sink};
    use std::os::fd::AsRawFd as _;

    use tokio::task::spawn_blocking;

    use super::*;

    /// More bytes than a pipe holds.
    const MANY: u64 = 4 << 20;

    #[tokio::test(start_paused = true)]
    async fn hanging_converter_is_killed_at_the_timeout() {
        let (mut output, input) = pipe().unwrap();
        let path = format!("/proc/{}/fd/{}", std::process::id(), input.as_raw_fd());
        // The shell runs the photograph as a script, which writes until it is stopped.
        let script = format!("while echo; do :; done > {path}");
        // The paused clock stands still until this task has read the first byte.
        let started = spawn_blocking(move || output.read_exact(&mut [0]).map(|()| output));

        let outcome = convert_heic(
            &Program::configured("sh").await,
            script.as_bytes(),
            Duration::from_secs(30),
        )
        .await;

        assert!(matches!(outcome, Err(RunError::TimedOut)));
        drop(input);
        let output = started.await.unwrap().unwrap();
        let rest = copy(&mut output.take(MANY), &mut sink()).unwrap();
        assert!(rest < MANY, "the script still writes");
    }
}
