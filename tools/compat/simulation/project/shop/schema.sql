CREATE TABLE orders (id serial PRIMARY KEY, reference text, token uuid, cents int, created_at timestamptz DEFAULT now());
CREATE TABLE outbox (order_id int REFERENCES orders, sent_at timestamptz);
