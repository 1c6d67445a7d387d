// bench-turmoil broadcast COUNT | seeds SEEDS COUNT: prints the number of deliveries.
use std::sync::atomic::{AtomicU64, Ordering};
use tokio::{task::spawn, time::interval};
use turmoil::net::UdpSocket;

include!("../../node.rs");

async fn send(s: &UdpSocket, to: SocketAddr, m: &[u8]) { s.send_to(m, to).await.unwrap(); }

fn sim<'a>(seed: u64) -> turmoil::Sim<'a> {
    turmoil::Builder::new()
        .rng_seed(seed)
        .min_message_latency(Duration::from_micros(500))
        .max_message_latency(Duration::from_millis(10))
        .simulation_duration(Duration::from_secs(100_000))
        .udp_capacity(1 << 16)
        .build()
}
fn address(name: String) -> SocketAddr { SocketAddr::new(turmoil::lookup(name), 700) }

fn broadcast(seed: u64, count: u32, every: Duration) -> u64 {
    let total = Arc::new(AtomicU64::new(0));
    let mut sim = sim(seed);
    for i in 0..NODES {
        let total = total.clone();
        sim.client(format!("n{i}"), async move {
            let socket = UdpSocket::bind("0.0.0.0:700").await?;
            tokio::time::sleep(Duration::from_millis(2)).await;
            let peers = (0..NODES).map(|i| address(format!("n{i}"))).collect();
            total.fetch_add(broadcast_node(socket, i, peers, count, every).await as u64, Ordering::Relaxed);
            Ok(())
        });
    }
    sim.run().unwrap();
    total.load(Ordering::Relaxed)
}

fn main() {
    let args: Vec<String> = std::env::args().collect();
    let n = |i: usize| args[i].parse::<u32>().unwrap();
    match args[1].as_str() {
        "broadcast" => println!("{}", broadcast(1, n(2), Duration::from_millis(50))),
        "seeds" => {
            let delivered: u64 = (0..n(2) as u64).map(|seed| broadcast(seed, n(3), Duration::from_millis(2))).sum();
            println!("{delivered}");
        }
        _ => panic!("usage"),
    }
}
