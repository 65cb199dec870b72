package com.example.bookshop;

import java.util.UUID;

import org.springframework.data.jpa.repository.JpaRepository;

interface Outcomes extends JpaRepository<Outcome, UUID> {

}
