// bench-madsim broadcast COUNT | seeds SEEDS COUNT: prints the number of deliveries.
use madsim::{runtime::Handle, Config};
use tokio::{net::UdpSocket, task::spawn, time::interval};

include!("../../node.rs");

async fn send(s: &UdpSocket, to: SocketAddr, m: &[u8]) { s.send_to(to, m).await.unwrap(); }

fn config() -> Config {
    let mut c = Config::default();
    c.net.send_latency = Duration::from_micros(500)..Duration::from_millis(10);
    c
}
fn address(i: u32) -> SocketAddr { format!("10.0.0.{}:700", i + 1).parse().unwrap() }

async fn broadcast(count: u32, every: Duration) -> u32 {
    let handle = Handle::current();
    let peers: Vec<_> = (0..NODES).map(address).collect();
    let mut tasks = vec![];
    for i in 0..NODES {
        let node = handle.create_node().name(format!("n{i}")).ip(address(i).ip()).build();
        let peers = peers.clone();
        tasks.push(node.spawn(async move {
            let socket = UdpSocket::bind(address(i)).await.unwrap();
            madsim::time::sleep(Duration::from_millis(1)).await;
            broadcast_node(socket, i, peers, count, every).await
        }));
    }
    let mut delivered = 0;
    for t in tasks { delivered += t.await.unwrap(); }
    delivered
}

fn main() {
    let args: Vec<String> = std::env::args().collect();
    let n = |i: usize| args[i].parse::<u32>().unwrap();
    let run = |seed: u64| madsim::runtime::Runtime::with_seed_and_config(seed, config());
    match args[1].as_str() {
        "broadcast" => println!("{}", run(1).block_on(broadcast(n(2), Duration::from_millis(50)))),
        // Each seed has a thread, as it has with #[madsim::test] and MADSIM_TEST_NUM.
        "seeds" => {
            let (mut delivered, count) = (0, n(3));
            for seed in 0..n(2) as u64 {
                let work = move || run(seed).block_on(broadcast(count, Duration::from_millis(2)));
                delivered += std::thread::spawn(work).join().unwrap();
            }
            println!("{delivered}");
        }
        _ => panic!("usage"),
    }
}
