//! The restrictions that a launcher puts on itself under Linux. The program inherits them, and cannot lift them.
//!
//! Landlock denies files. A filter of system calls denies all that computing does not need: sockets of any kind, signals, new
//! processes, and changes to the names and rights of files.

use std::collections::BTreeMap;
use std::ffi::OsString;
use std::os::unix::process::CommandExt as _;
use std::path::Path;
use std::process::Command;

use landlock::{
    ABI, Access as _, AccessFs, Ruleset, RulesetAttr as _, RulesetCreatedAttr as _, RulesetStatus,
    path_beneath_rules,
};
use rlimit::Resource;
use seccompiler::{
    BpfProgram, SeccompAction, SeccompCmpArgLen, SeccompCmpOp, SeccompCondition, SeccompFilter,
    SeccompRule,
};

use crate::launcher::readable_paths;
use crate::program::MAX_OUTPUT_BYTES;

type Result<T> = std::result::Result<T, Box<dyn std::error::Error>>;

const LIMITS: [(Resource, u64); 4] = [
    (Resource::AS, 1024 * 1024 * 1024),
    // In seconds. It ends a program whose server was killed.
    (Resource::CPU, 120),
    (Resource::FSIZE, MAX_OUTPUT_BYTES),
    // A core dump would hold the scan.
    (Resource::CORE, 0),
];

const FILE_CALLS: &[libc::c_long] = &[
    libc::SYS_read,
    libc::SYS_readv,
    libc::SYS_pread64,
    libc::SYS_write,
    libc::SYS_writev,
    libc::SYS_lseek,
    libc::SYS_close,
    libc::SYS_fstat,
    libc::SYS_newfstatat,
    libc::SYS_statx,
    libc::SYS_fstatfs,
    libc::SYS_faccessat,
    libc::SYS_readlinkat,
    libc::SYS_getdents64,
    libc::SYS_getcwd,
];
const MEMORY_CALLS: &[libc::c_long] = &[
    libc::SYS_brk,
    libc::SYS_mmap,
    libc::SYS_mremap,
    libc::SYS_munmap,
    libc::SYS_mprotect,
    libc::SYS_madvise,
];
const PROCESS_CALLS: &[libc::c_long] = &[
    libc::SYS_execve,
    libc::SYS_exit,
    libc::SYS_exit_group,
    libc::SYS_futex,
    libc::SYS_set_tid_address,
    libc::SYS_set_robust_list,
    libc::SYS_rseq,
    libc::SYS_sched_yield,
    libc::SYS_sched_getaffinity,
    libc::SYS_rt_sigaction,
    libc::SYS_rt_sigprocmask,
    libc::SYS_rt_sigreturn,
    libc::SYS_sigaltstack,
    libc::SYS_getpid,
    libc::SYS_gettid,
    libc::SYS_getuid,
    libc::SYS_geteuid,
    libc::SYS_getgid,
    libc::SYS_getegid,
    libc::SYS_getrandom,
    libc::SYS_clock_gettime,
    libc::SYS_gettimeofday,
    libc::SYS_sysinfo,
    libc::SYS_uname,
];
#[cfg(target_arch = "x86_64")]
const ARCHITECTURE_CALLS: &[libc::c_long] = &[
    libc::SYS_arch_prctl,
    libc::SYS_access,
    libc::SYS_readlink,
    libc::SYS_stat,
    libc::SYS_lstat,
];
#[cfg(not(target_arch = "x86_64"))]
const ARCHITECTURE_CALLS: &[libc::c_long] = &[];

/// Restricts this process, and replaces it with the program that `command_line` names. Without a program, it only finds out
/// whether the system enforces the restrictions.
pub(crate) fn become_program(
    is_confined: bool,
    folder: &Path,
    mut command_line: impl Iterator<Item = OsString>,
) -> Result<()> {
    let program = command_line.next().unwrap_or_default();
    let mut command = Command::new(&program);
    command.args(command_line);

    let mut filter = None;
    if is_confined {
        restrict_files(program.as_ref(), folder)?;
        filter = Some(build_call_filter()?);
    }
    for (resource, limit) in LIMITS {
        let limit = limit.min(resource.get_hard()?);
        resource.set(limit, limit)?;
    }
    if let Some(filter) = filter {
        seccompiler::apply_filter(&filter)?;
    }

    if program.is_empty() {
        return Ok(());
    }
    Err(command.exec().into())
}

/// Allows to read the system's libraries and the program, and to write in `folder`. Paths that do not exist are left out.
fn restrict_files(program: &Path, folder: &Path) -> Result<()> {
    let status = Ruleset::default()
        .handle_access(AccessFs::from_all(ABI::V3))?
        .create()?
        .add_rules(path_beneath_rules(
            readable_paths().chain([program.to_owned()]),
            AccessFs::from_read(ABI::V3),
        ))?
        .add_rules(path_beneath_rules([folder], AccessFs::from_all(ABI::V3)))?
        .restrict_self()?;

    // The first version of Landlock is enough. What later ones add, the filter of system calls denies too.
    if status.ruleset == RulesetStatus::NotEnforced {
        return Err("the kernel has no Landlock".into());
    }
    Ok(())
}

fn build_call_filter() -> Result<BpfProgram> {
    let with_bits = |argument, mask: libc::c_int, bits: libc::c_int| -> Result<SeccompRule> {
        let comparison = SeccompCmpOp::MaskedEq(mask as u64);
        let condition =
            SeccompCondition::new(argument, SeccompCmpArgLen::Dword, comparison, bits as u64)?;
        Ok(SeccompRule::new(vec![condition])?)
    };

    let mut allowed: BTreeMap<_, _> = [FILE_CALLS, MEMORY_CALLS, PROCESS_CALLS, ARCHITECTURE_CALLS]
        .concat()
        .into_iter()
        .map(|call| (call, Vec::new()))
        .collect();
    // Threads end with their process, so nothing outlives a program that is killed.
    allowed.insert(
        libc::SYS_clone,
        vec![with_bits(0, libc::CLONE_THREAD, libc::CLONE_THREAD)?],
    );
    // Before Linux 6.2, Landlock misses the truncation of a file that is not opened for writing.
    allowed.insert(
        libc::SYS_openat,
        vec![
            with_bits(2, libc::O_ACCMODE | libc::O_TRUNC, libc::O_RDONLY)?,
            with_bits(2, libc::O_ACCMODE, libc::O_WRONLY)?,
            with_bits(2, libc::O_ACCMODE, libc::O_RDWR)?,
        ],
    );
    // Only the first four commands, which copy a descriptor and concern its flags. Later ones can send signals.
    allowed.insert(libc::SYS_fcntl, vec![with_bits(1, !3, 0)?]);

    // Libraries take "not implemented" for an old kernel, and go on without the call.
    let denial = SeccompAction::Errno(libc::ENOSYS as u32);
    let filter = SeccompFilter::new(
        allowed,
        denial,
        SeccompAction::Allow,
        std::env::consts::ARCH.try_into()?,
    )?;
    Ok(filter.try_into()?)
}
