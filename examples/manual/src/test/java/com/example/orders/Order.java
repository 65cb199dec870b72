package com.example.orders;

record Order(String sku, long cents) {
}
