module prices {
    exports prices;

    uses java.lang.Runnable;
}
