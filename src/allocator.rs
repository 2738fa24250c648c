//! The allocator, and what it may reserve under a limit on the address space (`ulimit -v`).

use std::io::Write as _;

use bellwether_env::memory;

#[global_allocator]
static ALLOCATOR: mimalloc::MiMalloc = mimalloc::MiMalloc;

/// By default, mimalloc reserves 1 GiB at a time. The GNU C library, which every new thread calls, reserves 64 MiB for
/// each thread. Neither gives that space back. With these variables, both map only what they use.
const WITHOUT_RESERVES: [(&str, &str); 2] = [("MIMALLOC_ARENA_RESERVE", "0"), ("MALLOC_ARENA_MAX", "1")];

/// Under a limit on the address space, starts the program again without reserves: the allocators read their variables
/// before `main`. Call this before the command has any effect.
pub(crate) fn fit_address_space() {
    let is_limited = memory::capacity().is_some_and(|capacity| capacity.address_space.is_some());
    if is_limited && let Err(error) = bellwether_process::restart_with(&WITHOUT_RESERVES) {
        // The broker measures the address space that is left, so it only refuses records sooner.
        let variables = WITHOUT_RESERVES.map(|(name, value)| format!("{name}={value}")).join(" ");
        let _ = writeln!(std::io::stderr(), "warning: cannot restart with {variables}, so fewer records fit: {error}");
    }
}
